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
    /// @return refundWad the share of the parts without a reading, by their limits, rounded down. One such part voids `Smallest`
    function combine(
        Basket memory basket,
        Reading[] memory readings
    ) internal pure returns (uint256 payoutWad, uint256 refundWad) {
        uint256 paid = basket.combine == Combine.Smallest ? type(uint256).max : 0;
        (uint256 limits, uint256 missing) = (0, 0);
        for (uint256 i = 0; i < readings.length; ++i) {
            uint256 limit = basket.parts[i].limit;
            uint256 part = readings[i].hasReading ? limit * readings[i].payoutWad : 0;
            limits += limit;
            if (!readings[i].hasReading) missing += limit;
            if (basket.combine == Combine.Sum) paid += part;
            else paid = basket.combine == Combine.Largest ? Math.max(paid, part) : Math.min(paid, part);
        }
        payoutWad = Math.min(ONE, Math.ceilDiv(paid, basket.limit));
        refundWad = basket.combine == Combine.Smallest && missing != 0 ? ONE : (missing * ONE) / limits;
    }
}
