"""Copy a results file, and give its nodes other identifiers in the same order.

Usage: renumber.py SOURCE TARGET same|apart
With `same`, a name has one identifier in all runs. With `apart`, no two runs share an identifier.
"""

import sqlite3
import sys
from graphlib import TopologicalSorter

NODE_COLUMNS = {"node_id", "mn_id", "ha_id", "target_id", "from_node_id", "to_node_id"}


def new_identifiers(db, are_apart):
    order = TopologicalSorter()
    for name, previous in db.execute(
            "select name, lag(name, 1, '') over (partition by run_id order by node_id) from node"):
        order.add(name, previous)
    rank = {name: i for i, name in enumerate(order.static_order())}
    return {(run, old): rank[name] + (run * len(rank) if are_apart else 0)
            for run, old, name in db.execute("select run_id, node_id, name from node")}


def renumber_copy(source, target, mode):
    db = sqlite3.connect(target)
    sqlite3.connect(source).backup(db)
    new = new_identifiers(db, mode == "apart")
    db.create_function("new_id", 2, lambda run, old: None if old is None else new[run, old])
    columns = db.execute("select t.name, c.name from sqlite_master t, pragma_table_info(t.name) c"
                         " where t.type = 'table'").fetchall()
    for table, column in columns:
        if column in NODE_COLUMNS:
            # Negative values keep primary keys unique while a table is partly updated.
            db.execute(f"update {table} set {column} = -new_id(run_id, {column})")
            db.execute(f"update {table} set {column} = -{column}")
    db.commit()
    db.close()


if __name__ == "__main__":
    renumber_copy(*sys.argv[1:])
