// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

/// @title All arithmetic on the money of pools and covers
/// @dev Pure, without imports, and proved (`test/proofs/pool-shares.test.ts`).
library PoolShares {
    /// @dev The scale of amounts per unit. It is above any number of units, so that rounding takes less than one
    /// unit from an account, and a multiple of 1e18, so that a payout is exact.
    uint256 internal constant ONE = 1e18 << 40;

    /// @notice The premium, rounded up.
    function premiumOf(uint256 coverAssets, uint256 premiumPpm) internal pure returns (uint256) {
        return (coverAssets * premiumPpm + 999_999) / 1_000_000;
    }

    /// @notice The most that all holders together can be paid, rounded up.
    function payoutOf(uint256 soldAssets, uint256 payoutWad) internal pure returns (uint256) {
        return (soldAssets * payoutWad + (1e18 - 1)) / 1e18;
    }

    /// @notice The senior layer gets its capital and its part of the earned premium, as far as `free` reaches. The junior layer gets
    /// the rest. So the junior layer bears every loss first, and neither layer's part falls when covers close.
    function layersOf(
        uint256 free,
        uint256 earned,
        uint256 junior,
        uint256 senior,
        uint256 juniorPremiumPercent
    ) internal pure returns (uint256 juniorPart, uint256 seniorPart) {
        if (senior != 0) {
            uint256 weight = senior * 100;
            seniorPart = senior + (earned * weight) / (weight + junior * juniorPremiumPercent);
            if (seniorPart > free) seniorPart = free;
        }
        juniorPart = free - seniorPart;
    }

    /// @notice Each unit's share of `assets`, in parts of ONE, rounded down.
    function perUnit(uint256 assets, uint256 units) internal pure returns (uint256) {
        return units == 0 ? 0 : (assets * ONE) / units;
    }

    /// @notice The assets due for an account's units, rounded down.
    function given(uint256 units, uint256 perUnit_) internal pure returns (uint256) {
        return (units * perUnit_) / ONE;
    }
}
