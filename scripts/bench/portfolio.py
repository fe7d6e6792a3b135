"""The peer of portfolio.ts: what an analyst would write with pandas.

python portfolio.py WEATHER.csv RESULT.csv INDEX writes the expected loss of each station, with a bootstrap range, and prints what it has used.
"""
import json
import resource
import sys

import numpy as np
import pandas as pd

LIMIT = 200
LAYERS = {"total": (260, 120), "spell": (12, 22), "degree-days": (650, 850)}
RESAMPLES = 2_000

source, result, index = sys.argv[1:]
rows = pd.read_csv(source, dtype={"station": "category"}, parse_dates=["date"], date_format="ISO8601")
spring = rows[rows["date"].dt.month.isin([3, 4, 5])]
if index == "spell":
    dry = spring["rain (mm)"] < 2.5
    # The rows are in order of station and date. A wet day or a new season begins a run.
    begins = ~dry | (spring["date"].diff() != pd.Timedelta(days=1))
    values = dry.groupby(begins.cumsum()).cumsum()
elif index == "degree-days":
    values = (18 - (spring["tmax (°C)"] + spring["tmin (°C)"]) / 2).clip(lower=0)
else:
    values = spring["rain (mm)"]
seasons = values.groupby([spring["station"], spring["date"].dt.year], observed=True)
totals = (seasons.max() if index == "spell" else seasons.sum()).unstack()
trigger, exit_level = LAYERS[index]
payouts = LIMIT * np.clip((trigger - totals.to_numpy()) / (trigger - exit_level), 0, 1)

years = payouts.shape[1]
resamples = np.random.default_rng(1).integers(years, size=(RESAMPLES, years))
ranges = [np.quantile(station[resamples].mean(axis=1), [0.05, 0.95]) for station in payouts]
table = pd.DataFrame(ranges, index=totals.index, columns=["low", "high"])
table.insert(0, "expected loss", payouts.mean(axis=1))
table.to_csv(result)

used = resource.getrusage(resource.RUSAGE_SELF)
memory = used.ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10)
print(json.dumps({"version": pd.__version__, "cpuMs": 1000 * (used.ru_utime + used.ru_stime), "memoryMiB": memory}))
