// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @notice How a pool is shared among projects. New rounds offer `Linear`, `CapitalConstrained` and `Pairwise`. Rounds of the first
/// release can have the others.
enum MatchVariant {
    Linear,
    CapitalConstrained,
    ClrFund,
    Proportional,
    // computed off chain and posted; the round's `results` says by which rule, which can also be COCM
    Pairwise,
    Cluster
}

/// @title The formula for a project's match
/// @notice Of each project only S = Σ⌊√c⌋ and C = Σc over its contributors matter (Buterin, Hitzig and Weyl, "A Flexible Design
/// for Funding Public Goods", 2018). Everything is a whole number of base units and rounded down.
/// @dev With S < 2^72, C < 2^120, at most 2^16 projects and a pool < 2^96, nothing overflows: weights are < 2^144, alpha < 2^156,
/// a share is at most the pool times a weight.
library MatchFormula {
    using Math for uint256;

    uint256 internal constant WAD = 1e18;

    /// @notice The weight that a project's share is in proportion to: S² − C if positive.
    function weightOf(uint256 sqrtSum, uint256 contributed) internal pure returns (uint256 weight) {
        return Math.saturatingSub(sqrtSum * sqrtSum, contributed);
    }

    /// @notice A project's part of `budget`, which all projects share whose weights add up to `totalWeight`.
    function shareOf(
        MatchVariant variant,
        uint256 weight,
        uint256 budget,
        uint256 totalWeight
    ) internal pure returns (uint256 matched) {
        if (totalWeight == 0) return 0;
        if (variant != MatchVariant.CapitalConstrained) return weight.mulDiv(budget, totalWeight);
        return weight.mulDiv(Math.min(WAD, budget.mulDiv(WAD, totalWeight)), WAD);
    }

    /// @notice Whether the result is computed off chain.
    function isPosted(MatchVariant variant) internal pure returns (bool) {
        return variant == MatchVariant.Pairwise;
    }
}
