// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

/// @title Parts of what a distribution collected
/// @notice All arithmetic on its money. `test/proofs` proves of it that the parts of a list never add up to more than the whole.
/// @dev Assets are below 2^128 and weights below 2^64, so that no product overflows: the proof covers that too.
library Parts {
    /// @notice The part of `assets` that a weight is due, rounded down.
    function partOf(uint256 assets, uint256 weight, uint256 totalWeight) internal pure returns (uint256) {
        unchecked {
            return (assets * weight) / totalWeight;
        }
    }

    /// @notice The part of `assets` still due to a weight that was already paid its part of the first `before` of them.
    function dueOf(
        uint256 assets,
        uint256 before,
        uint256 weight,
        uint256 totalWeight
    ) internal pure returns (uint256) {
        unchecked {
            return partOf(assets, weight, totalWeight) - partOf(before, weight, totalWeight);
        }
    }
}
