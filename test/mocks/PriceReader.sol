// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AggregatorV2V3Interface} from "@chainlink/contracts/src/v0.8/shared/interfaces/AggregatorV2V3Interface.sol";

/// @notice Reads a price feed as contracts that were written for Chainlink do. It knows nothing of Nexus.
contract PriceReader {
    AggregatorV2V3Interface private immutable FEED;

    constructor(AggregatorV2V3Interface feed) {
        FEED = feed;
    }

    function price() external view returns (int256) {
        return FEED.latestAnswer();
    }

    function change() external view returns (int256) {
        (uint80 roundId, int256 answer, , , ) = FEED.latestRoundData();
        (, int256 previous, , , ) = FEED.getRoundData(roundId - 1);
        return answer - previous;
    }
}
