// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

/// @title ⌊√x⌋ of amounts
/// @notice Newton's iteration, without a branch, and without the instruction CLZ, which chains lack before Osaka.
library Root {
    /// @dev Three comparisons find the k for which t = √x / 2^k lies in [1, 64). The first guess is r = 2^k·(t² + 64) / 32, so
    /// r/√x = (t + 64/t) / 32 lies in [1/2, 65/32]. Unless k is 0, rounding takes less than 1/128 of it; a test tries every x with k = 0.
    /// So q = |r − √x| / (r + √x) is at most 33/97. Each step squares q, and ends at or above √x. After five, r/√x − 1 = 2q / (1 − q)
    /// is below 2^-48, so for √x < 2^48 they end less than 1 above √x. Rounding a step down takes no r below ⌊√x⌋, and from
    /// there a step leads to at most ⌊√x⌋ + 1. What is left is to subtract 1 where r² > x. For 0, dividing by 0 gives 0.
    /// @param x < 2^96
    function sqrtDown(uint256 x) internal pure returns (uint256 r) {
        assembly ("memory-safe") {
            let bits := mul(48, gt(x, 0xffffffffffff))
            bits := add(bits, mul(24, lt(0xffffff, shr(bits, x))))
            let k := shr(1, add(bits, mul(12, lt(0xfff, shr(bits, x)))))
            r := shr(5, add(shr(k, x), shl(k, 64)))
            r := shr(1, add(r, div(x, r)))
            r := shr(1, add(r, div(x, r)))
            r := shr(1, add(r, div(x, r)))
            r := shr(1, add(r, div(x, r)))
            r := shr(1, add(r, div(x, r)))
            r := sub(r, gt(mul(r, r), x))
        }
    }
}
