// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {AggregatorV3Interface} from "@chainlink/contracts/src/v0.8/shared/interfaces/AggregatorV3Interface.sol";

import {Anchor, AnchorState, FeedId, IEvidenceRegistry} from "./IEvidenceRegistry.sol";

/// @title The latest evidence of one feed, as an AggregatorV3Interface
/// @notice A round is the feed's latest anchor. `roundId` is its sequence. `startedAt` and `updatedAt` are the start
/// and end of its window, so they tell how old the observation is, not the transaction. The feed answers only if that
/// anchor is final, fresh and meets the limits set at deployment. Otherwise it reverts, so each new anchor stops the
/// answers until it is final.
/// @dev Has no storage. Anyone can deploy one, so check its `feedId` and limits before you read it. Also compare its
/// decimals with the feed's specification, because this contract cannot.
interface IIndexFeed is AggregatorV3Interface {
    error Feed_NotFinal(uint256 roundId, AnchorState state);
    error Feed_Stale(uint256 updatedAt, uint256 oldest);
    error Feed_EqlTooLow(uint256 eql, uint256 least);
    error Feed_Provisional(uint256 roundId);
    error Feed_NotLatestRound(uint256 roundId, uint256 latest);

    function registry() external view returns (IEvidenceRegistry);

    function feedId() external view returns (FeedId);

    /// @notice Maximum age of an answer, counted from the end of its window. Reading an older one reverts.
    function maxAgeSeconds() external view returns (uint40);

    function minEql() external view returns (uint8);

    /// @notice Whether evidence marked as provisional, which may still be revised, counts as an answer.
    function acceptsProvisional() external view returns (bool);

    /// @notice Returns the latest anchor and its state, whether or not it can be an answer.
    function latestAnchor() external view returns (Anchor memory, AnchorState);
}
