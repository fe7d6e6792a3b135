"""Exports a trained regressor as coefficients for the model `learned`."""

import json

import numpy as np

MAX_CHECKS = 20


def export(model, rows, features, trained_on):
    """Returns the coefficients as JSON text.

    rows: feature values, such as the training data. The library's predictions for the first ones are stored as checks.
    features: how operators compute each column of `rows`.
    trained_on: every year that was used for training or tuning.
    """
    sample = rows[:MAX_CHECKS]
    pairs = zip(np.asarray(sample, dtype=float).tolist(), np.ravel(model.predict(sample)).tolist())
    coefficients = {
        "features": features,
        "trainedOn": sorted({int(year) for year in trained_on}),
        **_read_model(model),
        "checks": [{"features": row, "prediction": prediction} for row, prediction in pairs],
    }
    _require_reproduced(coefficients)
    return json.dumps(coefficients, separators=(",", ":"), allow_nan=False)


def _require_reproduced(coefficients):
    """A rough check that names the cause early. Nexus makes the exact one."""
    number = np.float64 if coefficients["arithmetic"] == "float64" else np.float32
    is_xgboost = coefficients["arithmetic"] == "xgboost"
    for check in coefficients["checks"]:
        row = [float(number(value)) for value in check["features"]]
        total = coefficients["intercept"] + sum(w * x for w, x in zip(coefficients.get("weights", []), row))
        for node in coefficients.get("trees", []):
            while isinstance(node, list):
                feature, threshold, left, right = node
                goes_left = row[feature] < float(number(threshold)) if is_xgboost else row[feature] <= threshold
                node = left if goes_left else right
            total += node
        if not np.isclose(total, check["prediction"], rtol=1e-3, atol=1e-3 * max(1, abs(coefficients["intercept"]))):
            raise TypeError("cannot export a model that is not the sum of its terms: train without a link function (Poisson, gamma, logistic)")


def _read_model(model):
    kind = type(model).__name__
    if kind == "GradientBoostingRegressor":
        trees = [_read_sklearn_tree(one.tree_, model.learning_rate) for (one,) in model.estimators_]
        return {"arithmetic": "float32-features", "intercept": model.init_.constant_.item(), "trees": trees}
    if kind == "LGBMRegressor":
        trees = [_read_lightgbm_tree(one["tree_structure"]) for one in model.booster_.dump_model()["tree_info"]]
        return {"arithmetic": "float64", "intercept": 0, "trees": trees}
    if kind == "XGBRegressor":
        learner = json.loads(model.get_booster().save_raw("json"))["learner"]
        trees = [_read_xgboost_tree(one) for one in learner["gradient_booster"]["model"]["trees"]]
        used = getattr(model, "best_iteration", len(trees)) + 1  # early stopping leaves later trees in the file
        intercept = float(learner["learner_model_param"]["base_score"].strip("[]"))
        return {"arithmetic": "xgboost", "intercept": intercept, "trees": trees[:used]}
    if hasattr(model, "coef_"):
        intercept = np.ravel(model.intercept_).item()
        return {"arithmetic": "float64", "intercept": intercept, "weights": np.ravel(model.coef_).tolist()}
    raise TypeError(f"cannot export {kind}: use a linear model, GradientBoostingRegressor, LGBMRegressor or XGBRegressor")


def _read_sklearn_tree(tree, rate, n=0):
    if tree.children_left[n] < 0:
        return rate * tree.value[n].item()
    children = (_read_sklearn_tree(tree, rate, side[n]) for side in (tree.children_left, tree.children_right))
    return [int(tree.feature[n]), float(tree.threshold[n]), *children]


def _read_lightgbm_tree(node):
    if "leaf_value" in node:
        return node["leaf_value"]
    if node["decision_type"] != "<=" or node["missing_type"] == "Zero":
        raise TypeError("cannot export categorical features or zero_as_missing: train without them")
    children = (_read_lightgbm_tree(node[side]) for side in ("left_child", "right_child"))
    return [node["split_feature"], node["threshold"], *children]


def _read_xgboost_tree(tree, n=0):
    if tree["left_children"][n] < 0:
        return tree["split_conditions"][n]
    if tree["split_type"][n] != 0:
        raise TypeError("cannot export categorical features: train without them")
    children = (_read_xgboost_tree(tree, tree[side][n]) for side in ("left_children", "right_children"))
    return [tree["split_indices"][n], tree["split_conditions"][n], *children]
