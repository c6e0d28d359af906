"""Finds the possible one-line faults (mutants) of a C file in clang's syntax tree, and draws some.

Assertions and static tables, such as those of defaults, are not mutated.
"""
import dataclasses
import json
import random
import re
import subprocess

KINDS = ['relational', 'arithmetic', 'constant', 'operand', 'condition']
RELATIONAL = {'<': ['<=', '>'], '<=': ['<', '>='], '>': ['>=', '<'], '>=': ['>', '<='],
              '==': ['!='], '!=': ['==']}
ARITHMETIC = {'+': ['-'], '-': ['+'], '*': ['/'], '/': ['*'], '+=': ['-='], '-=': ['+='],
              '<<': ['>>'], '>>': ['<<']}
NUMERIC = re.compile(
    r'(const )?(_Bool|bool|u?int\d*(_t)?|size_t|unsigned|(unsigned )?(int|long|short|char))$')
# Macros that are limits of types, markers or sizes of arrays, for which twice the value is absurd.
NOT_A_QUANTITY = re.compile('INT|NEVER|NOBODY|SELF|^MIP6_ERR|NOT_A|CLASSES|CANDIDATES')
# Functions that draw random numbers or change state, although their arguments are const.
IMPURE = re.compile(r'(?<!is_any_)below$|draw|choose|lightest|random|next_in_turn|fair_look'
                    r'|->(?!delay_ns)')


@dataclasses.dataclass(frozen=True)
class Mutant:
    kind: str
    file: str
    line: int
    change: str     # for people: "< => <="
    start: int      # the offset in the file of the whole expression that contains the change
    old: str        # that expression
    new: str
    pure: bool      # evaluating the expression has no side effects

    @property
    def end(self):
        return self.start + len(self.old)


def type_of(node):
    return node.get('type', {}).get('qualType', '')


def unqualified(name):
    return re.sub(r'^const ', '', name).replace('_Bool', 'bool')


def is_numeric(node):
    return bool(NUMERIC.match(type_of(node)))


def children(node):
    return [child for child in node.get('inner', []) if child]


def walk(node):
    yield node
    for child in children(node):
        yield from walk(child)


def is_definition(node):
    """Is the node a function that the file itself defines?"""
    return (node['kind'] == 'FunctionDecl' and 'offset' in node['loc']
            and 'includedFrom' not in node['loc']
            and any(child['kind'] == 'CompoundStmt' for child in children(node)))


def only_computes(node):
    """Is the node a numeric expression that passes on or combines the values of its children?"""
    kind = node['kind']
    return is_numeric(node) and (
        kind in ('ParenExpr', 'ImplicitCastExpr', 'CStyleCastExpr', 'ConditionalOperator')
        or (kind == 'UnaryOperator' and node['opcode'] in ('!', '-', '~'))
        or (kind == 'BinaryOperator' and node['opcode'] not in ('=', ',')))


def object_and_field(text):
    return re.match(r'(.*\W)(\w+)$', text).groups()


class Source:
    """A C file, with all its mutants in `mutants`."""

    def __init__(self, path):
        self.path = path
        with open(path, encoding='latin-1') as file:        # clang's offsets count bytes
            self.text = file.read()
        tree = json.loads(subprocess.check_output(
            ['clang', '-std=c11', '-Iproto', '-DNDEBUG', '-fsyntax-only', '-Xclang',
             '-ast-dump=json', path]))
        functions = [node for node in children(tree) if is_definition(node)]
        self.fields = {self.field(node) for f in functions for node in walk(f)} - {None}
        self.mutants = []
        for function in functions:
            self.visit([function], {})

    def span(self, node):
        """The offsets of a node's text. A macro's text includes its arguments."""
        begin, end = node['range']['begin'], node['range']['end']
        first, last = begin.get('expansionLoc', begin), end.get('expansionLoc', end)
        stop = last['offset'] + last['tokLen']
        depth = 0
        while 'expansionLoc' in end and (depth > 0 or self.text[stop] == '('):
            depth += {'(': 1, ')': -1}.get(self.text[stop], 0)
            stop += 1
        return first['offset'], stop

    def text_of(self, node):
        return self.text[slice(*self.span(node))]

    def field(self, node):
        """For a numeric field: its text, its type, and the variables that it needs, with types."""
        if (node['kind'] != 'MemberExpr' or not is_numeric(node)
                or not re.fullmatch(r'[\w.\[\]>-]+', self.text_of(node))):
            return None
        variables = frozenset((n['referencedDecl']['name'], unqualified(type_of(n)))
                              for n in walk(node) if n['kind'] == 'DeclRefExpr')
        return self.text_of(node), unqualified(type_of(node)), variables

    def has_side_effect(self, node):
        if node['kind'] == 'CompoundAssignOperator' or node.get('opcode') in ('=', '++', '--'):
            return True
        if node['kind'] != 'CallExpr':
            return False
        callee = children(node)[0]
        parameters = type_of(callee).partition('(*)')[2].strip('()').split(', ')
        return (any('*' in p and not p.startswith('const') for p in parameters)
                or bool(IMPURE.search(self.text_of(callee))))

    def add(self, kind, path, span, replacement):
        """Adds the mutant that replaces the text at `span`. `path` leads to the changed node."""
        while only_computes(path[-2]):
            path = path[:-1]
        expression = path[-1]
        if not is_numeric(expression) or expression.get('valueCategory') == 'lvalue':
            return
        (start, end), (first, last) = self.span(expression), span
        self.mutants.append(Mutant(
            kind=kind, file=self.path, line=self.text.count('\n', 0, first) + 1,
            change=' '.join(f'{self.text[first:last]} => {replacement}'.split()),
            start=start, old=self.text[start:end],
            new=self.text[start:first] + replacement + self.text[last:end],
            pure=not any(self.has_side_effect(node) for node in walk(expression))))

    def is_macro(self, node):
        begin = node.get('range', {}).get('begin')
        return ('valueCategory' in node and node['kind'] != 'ImplicitCastExpr'
                and begin and 'offset' not in begin
                and re.fullmatch(r'\w+(\([^()]*\))?', self.text_of(node)))

    def mutate_macro(self, path):
        node = path[-1]
        text = self.text_of(node)
        if text in ('true', 'false'):
            self.add('constant', path, self.span(node), 'false' if text == 'true' else 'true')
        elif (re.fullmatch(r'[A-Z0-9_]+', text) and is_numeric(node)
              and not NOT_A_QUANTITY.search(text)):
            self.add('constant', path, self.span(node), f'(2 * {text})')

    def mutate_operator(self, path):
        operator, (left, right) = path[-1]['opcode'], children(path[-1])
        (left_start, left_end), (right_start, right_end) = self.span(left), self.span(right)
        at = self.text.find(operator, left_end, right_start)
        if at < 0:
            return
        if operator in ('&&', '||'):
            self.add('condition', path, (left_end, right_end), '')
            if left.get('opcode') != operator:
                self.add('condition', path, (left_start, right_start), '')
        for other in RELATIONAL.get(operator, []):
            self.add('relational', path, (at, at + len(operator)), other)
        if is_numeric(left) and is_numeric(right):
            for other in ARITHMETIC.get(operator, []):
                self.add('arithmetic', path, (at, at + len(operator)), other)

    def similar_operands(self, node, scope):
        """Of the same type: other variables, other fields, or the same field of other objects."""
        own, own_type = self.text_of(node), unqualified(type_of(node))
        if not is_numeric(node):
            return []
        if node['kind'] == 'DeclRefExpr':
            return [name for name in scope if scope[name] == own_type and name != own]
        return sorted({
            text for text, its_type, variables in self.fields
            if its_type == own_type and text != own and variables <= scope.items()
            and any(a == b for a, b in zip(object_and_field(own), object_and_field(text)))})

    def visit(self, path, scope):
        """Finds the mutants below path[-1]. `scope` has the types of initialised variables."""
        node = path[-1]
        kind = node['kind']
        if (kind in ('ConstantExpr', 'EnumDecl', 'UnaryExprOrTypeTraitExpr')
                or (kind == 'VarDecl' and node.get('storageClass') == 'static')
                or (type_of(node) == 'void' and self.text_of(node).startswith('assert('))):
            return
        if self.is_macro(node):
            self.mutate_macro(path)
            return
        if kind in ('BinaryOperator', 'CompoundAssignOperator'):
            self.mutate_operator(path)
        elif kind == 'IntegerLiteral':
            suffix = 'u' if self.text_of(node).endswith('u') else ''
            self.add('constant', path, self.span(node), f'{int(node["value"]) + 1}{suffix}')
        elif kind in ('MemberExpr', 'DeclRefExpr') and path[-2].get('castKind') == 'LValueToRValue':
            for other in self.similar_operands(node, scope):
                self.add('operand', path, self.span(node), other)
        inner = dict(scope) if kind in ('CompoundStmt', 'ForStmt') else scope
        for child in children(node):
            self.visit(path + [child], inner)
        if kind == 'ParmVarDecl' or (kind == 'VarDecl' and 'init' in node):
            scope[node.get('name')] = unqualified(type_of(node))


def draw(files, seed, n):
    """Draws n mutants, equally many of each kind. Each line with that kind is equally likely."""
    by_line = {kind: {} for kind in KINDS}
    for path in files:
        for mutant in Source(path).mutants:
            by_line[mutant.kind].setdefault((mutant.file, mutant.line), []).append(mutant)
    rng = random.Random(seed)
    drawn = []
    for i in range(n):
        lines = by_line[KINDS[i % len(KINDS)]]
        if lines:
            drawn.append(rng.choice(lines.pop(rng.choice(sorted(lines)))))
    return drawn
