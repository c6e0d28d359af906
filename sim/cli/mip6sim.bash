# Completion of mip6sim's command line for bash. SPDX-License-Identifier: GPL-3.0-or-later

# Commands, options and names come from the program's help, so they are those of the installed version.
_mip6sim()
{
    local cur prev words cword help list
    _init_completion -n =: || return
    help=$(mip6sim help "${words[1]}" 2>/dev/null)
    local commands names='s/^  ([a-z][a-z0-9:-]*) .*/\1/p'
    commands=$(mip6sim --help | sed -En "/^Commands:/,/^\$/$names")
    if [ "$cword" -eq 1 ]; then
        list="--help --version $commands"
    elif [[ $prev == -p || $prev == --polic* ]]; then
        list=$(mip6sim list policies | sed -En "$names")
    elif [ "$prev" = --figure ]; then
        list=$(sed -En "/^Figures:/,/^\$/$names" <<<"$help")
    elif [[ $cur == -* ]]; then
        list=$(sed -En 's/^  (-., )?(--[a-z-]+).*/\2/p' <<<"$help")
    else
        # "Usage: mip6sim list [OPTION...] policies|systems": arguments in lower case are typed as they are.
        list=$(sed -E '1s/^Usage: mip6sim [a-z]+( \[OPTION...\])?//; /^$/{1!Q}' <<<"$help" | grep -oE '[[| ][a-z]+' | tr -d '[|')
        [ "${words[1]}" != help ] || list+=" $commands"
        [ -n "$list" ] || { _filedir '@(ini|db)'; return; }
    fi
    COMPREPLY=($(compgen -W "$list" -- "$cur"))
    __ltrim_colon_completions "$cur"
}
complete -F _mip6sim mip6sim
