"""Writes trained.json: four models of invented yields, with each library's own predictions. Run it with `python -B`."""

import json
import sys
from pathlib import Path

import lightgbm
import numpy as np
import sklearn
import xgboost
from sklearn.ensemble import GradientBoostingRegressor
from sklearn.linear_model import Ridge

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[3] / "packs" / "series"))
from nexus_export import export

FEATURES = [{"variable": "rain"}, {"variable": "ndvi", "operation": "mean", "by": "value"}]

random = np.random.default_rng(1)
rows = np.column_stack([random.uniform(50, 500, 200).round(1), random.uniform(0.1, 0.9, 200).round(3)])
yields = np.minimum(rows[:, 0], 300) / 150 + 2 * rows[:, 1] + random.normal(0, 0.2, 200)
trees = {"n_estimators": 12, "max_depth": 3, "learning_rate": 0.3, "random_state": 1}
models = {
    f"Ridge of scikit-learn {sklearn.__version__}": Ridge(),
    f"boosted trees of scikit-learn {sklearn.__version__}": GradientBoostingRegressor(**trees),
    f"LightGBM {lightgbm.__version__}": lightgbm.LGBMRegressor(**trees, n_jobs=1, verbose=-1),
    f"XGBoost {xgboost.__version__}": xgboost.XGBRegressor(**trees, n_jobs=1),
}
trained = {}
for name, model in models.items():
    coefficients = json.loads(export(model.fit(rows, yields), rows[:3], FEATURES, range(2001, 2016)))
    probes = rows[:40].tolist()
    # Libraries differ at a threshold, and just beside it.
    for feature, threshold, *_ in coefficients.get("trees", []):
        for factor in (1 - 1e-9, 1, 1 + 1e-9):
            probes.append([threshold * factor if n == feature else x for n, x in enumerate([200, 0.5])])
    trained[name] = {"coefficients": coefficients, "rows": probes, "predictions": model.predict(np.array(probes)).tolist()}
(HERE / "trained.json").write_text(json.dumps(trained, separators=(",", ":")) + "\n")
