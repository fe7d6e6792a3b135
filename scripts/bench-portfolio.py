"""The peer of bench-portfolio.ts: what an analyst would write with pandas.

python bench-portfolio.py RAIN.csv RESULT.csv writes the expected loss of each station, with a bootstrap range, and prints what it has used.
"""
import json
import resource
import sys

import numpy as np
import pandas as pd

TRIGGER, EXIT, LIMIT = 260, 120, 200
RESAMPLES = 2_000

source, result = sys.argv[1:]
rows = pd.read_csv(source, dtype={"station": "category"}, parse_dates=["date"], date_format="ISO8601")
spring = rows[rows["date"].dt.month.isin([3, 4, 5])]
totals = spring.groupby(["station", spring["date"].dt.year], observed=True)["rain (mm)"].sum().unstack()
payouts = LIMIT * np.clip((TRIGGER - totals.to_numpy()) / (TRIGGER - EXIT), 0, 1)

years = payouts.shape[1]
resamples = np.random.default_rng(1).integers(years, size=(RESAMPLES, years))
ranges = [np.quantile(station[resamples].mean(axis=1), [0.05, 0.95]) for station in payouts]
table = pd.DataFrame(ranges, index=totals.index, columns=["low", "high"])
table.insert(0, "expected loss", payouts.mean(axis=1))
table.to_csv(result)

used = resource.getrusage(resource.RUSAGE_SELF)
memory = used.ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10)
print(json.dumps({"version": pd.__version__, "cpuMs": 1000 * (used.ru_utime + used.ru_stime), "memoryMiB": memory}))
