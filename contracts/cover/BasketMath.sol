// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

import {Reading} from "./CountedEvidence.sol";
import {Basket, Combine} from "./ICoverProducts.sol";

/// @title What the parts of a basket pay together
library BasketMath {
    uint256 private constant ONE = 1e18;

    /// @notice A part without a reading pays nothing, so the payout only grows as readings come.
    /// @return payoutWad rounded up, so that a part with a third of the limit pays its whole limit
    /// @return refundWad the unmeasured share of the parts, by their limits, rounded down; for `Smallest`, the largest such share.
    /// INV-POOL-22: a part or basket that pays its limit lacks nothing
    function combine(
        Basket memory basket,
        Reading[] memory readings
    ) internal pure returns (uint256 payoutWad, uint256 refundWad) {
        uint256 paid = basket.combine == Combine.Smallest ? type(uint256).max : 0;
        (uint256 limits, uint256 missing, uint256 maxMissingWad) = (0, 0, 0);
        for (uint256 i = 0; i < readings.length; ++i) {
            uint256 limit = basket.parts[i].limit;
            uint256 part = readings[i].hasReading ? limit * readings[i].payoutWad : 0;
            limits += limit;
            if (readings[i].payoutWad != ONE) {
                missing += limit * readings[i].missingWad;
                maxMissingWad = Math.max(maxMissingWad, readings[i].missingWad);
            }
            if (basket.combine == Combine.Sum) paid += part;
            else paid = basket.combine == Combine.Largest ? Math.max(paid, part) : Math.min(paid, part);
        }
        payoutWad = Math.min(ONE, Math.ceilDiv(paid, basket.limit));
        if (payoutWad != ONE) refundWad = basket.combine == Combine.Smallest ? maxMissingWad : missing / limits;
    }
}
