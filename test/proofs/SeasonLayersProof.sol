// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {SeasonLayers} from "../../contracts/capital/seasons/SeasonLayers.sol";

/// @dev Each function is a theorem: for all arguments that pass its `require`, its assertions hold and nothing overflows,
/// underflows or divides by zero.
contract SeasonLayersProof {
    /// @dev Nothing is lost or made, and the senior layer never gets more than its capital and premium.
    function dividesAll(uint120 assets, uint112 capital, uint120 premium) external pure {
        (uint256 senior, uint256 junior) = SeasonLayers.split(assets, capital, premium);
        assert(senior + junior == assets);
        assert(senior <= uint256(capital) + premium);
    }

    /// @dev The senior layer loses nothing while the junior one has anything.
    function juniorsLoseFirst(uint120 assets, uint112 capital, uint120 premium) external pure {
        (uint256 senior, uint256 junior) = SeasonLayers.split(assets, capital, premium);
        assert(junior == 0 || senior == uint256(capital) + premium);
    }

    /// @dev A layer's payout is safe: whatever open covers take of what is locked, the layer has at least as much in
    /// the end, and what is held back of both layers is what is locked.
    function lockedCoversEachLayer(
        uint120 free,
        uint120 locked,
        uint120 paid,
        uint112 capital,
        uint120 premium
    ) external pure {
        require(paid <= locked);
        uint256 all = uint256(free) + locked;
        (uint256 seniorFree, uint256 juniorFree) = SeasonLayers.split(free, capital, premium);
        (uint256 senior, uint256 junior) = SeasonLayers.split(all, capital, premium);
        (uint256 seniorEnd, uint256 juniorEnd) = SeasonLayers.split(all - paid, capital, premium);
        assert(seniorFree <= seniorEnd && seniorEnd <= senior);
        assert(juniorFree <= juniorEnd && juniorEnd <= junior);
        assert((senior - seniorFree) + (junior - juniorFree) == locked);
    }

    /// @dev No layer gets more premium than there is.
    function premiumWithinAll(uint120 premium, uint112 senior, uint112 junior, uint32 weightBps) external pure {
        assert(SeasonLayers.premiumOfSenior(premium, senior, junior, weightBps) <= premium);
    }
}
