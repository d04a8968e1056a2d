"""same_figures.py RELEASED.csv NOW.csv: whether today's report of a journal has the cells of the release's report."""

import csv
import sys

SHARES_AND_RATES = {name + end for name in ("p", "per_grant", "per_hour") for end in ("", "_low", "_high")}


def rows_of(path):
    with open(path, newline="", encoding="utf-8") as file:
        return list(csv.DictReader(file))


def agrees(column, released, now):
    # One field has the table's value. Where the release had no "pooled", that was the mean.
    if column.startswith("mean"):
        return column != "mean" or released.get("pooled") or released[column] in ("", now["pooled"])
    if (column.startswith("pooled") or column == "lower_bound") and not released["pooled"]:
        return True
    if column == "first_seed":
        return now[column].replace("_", "") == released[column].replace("_", "")
    if column in SHARES_AND_RATES and now["exercised"] == "false":
        return released["hits"] == "0" and now[column] == ""
    if column in ("pooled_low", "pooled_high") and now["check"].startswith(("acquire_latency", "served")):
        return now[column] in ("", released[column])  # a long tail has no interval
    return now[column] == released[column]


def differences(released_rows, rows):
    if not rows or len(rows) != len(released_rows):
        yield f"{len(rows)} rows instead of {len(released_rows)}"
    for number, (released, now) in enumerate(zip(released_rows, rows), 2):
        for column, cell in released.items():
            if not agrees(column, released, now):
                yield f"line {number}, {column}: {now.get(column)} instead of {cell}"


if __name__ == "__main__":
    sys.exit("\n".join(differences(rows_of(sys.argv[1]), rows_of(sys.argv[2]))) or None)
