// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {AggregatorV3Interface} from "@chainlink/contracts/src/v0.8/shared/interfaces/AggregatorV3Interface.sol";

import {Anchor, AnchorState, AepId, FeedId, IEvidenceRegistry} from "./IEvidenceRegistry.sol";

/// @notice Why an anchor cannot be the answer of a feed; `None` if it can.
enum Flaw {
    None,
    NotFinal, // open, disputed or void
    EqlTooLow,
    Provisional
}

/// @title Final evidence of one feed, as an AggregatorV3Interface
/// @notice The latest round is the latest final anchor, even when a newer anchor is not final yet. `roundId` is the
/// anchor's sequence. `startedAt` and `updatedAt` are the start and end of its window, so they tell how old the
/// observation is, not the transaction.
///
/// The registry finds old anchors only by their pack. Anyone can therefore record a final anchor here, once; it then
/// stays readable. The registry's latest anchor needs no recording. But if a newer anchor replaces it before anybody
/// recorded it, it is missing here until somebody does. So record each anchor when it becomes final, or in the
/// transaction that reads.
///
/// A round that is proved false is no longer served. If it was the latest, reading reverts until the registry's latest anchor is
/// final, or another round is recorded.
/// @dev Anyone can deploy one, so check its `feedId` and limits before you read it. Void evidence leaves gaps in the
/// sequences. If a dishonest quorum had two final anchors under one sequence, the one recorded first would stay.
interface IIndexRounds is AggregatorV3Interface {
    event RoundRecorded(uint80 indexed roundId, AepId indexed aepId, int64 value, uint40 from, uint40 to);

    /// @notice The specification does not state its decimals in canonical form.
    error Rounds_NoDecimals();
    error Rounds_OtherFeed(FeedId feedId);
    error Rounds_Flawed(uint256 roundId, Flaw flaw);
    error Rounds_AlreadyRecorded(uint256 roundId);
    error Rounds_UnknownRound(uint256 roundId);
    error Rounds_Stale(uint256 updatedAt, uint256 oldest);

    /// @notice Records a final anchor of the feed as a round. Anyone can call, in any order.
    function record(AepId aepId) external returns (uint80 roundId);

    /// @notice Returns why an anchor cannot be an answer, or `None`.
    function flawOf(Anchor memory anchor, AnchorState state) external view returns (Flaw);

    function registry() external view returns (IEvidenceRegistry);

    function feedId() external view returns (FeedId);

    /// @notice Maximum age of the latest answer, counted from the end of its window. Reading an older one reverts.
    /// Earlier rounds stay readable.
    function maxAgeSeconds() external view returns (uint40);

    function minEql() external view returns (uint8);

    /// @notice Whether evidence marked as provisional, which may still be revised, counts as an answer.
    function acceptsProvisional() external view returns (bool);
}
