// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {AggregatorV2V3Interface} from "@chainlink/contracts/src/v0.8/shared/interfaces/AggregatorV2V3Interface.sol";

import {AepId} from "./IEvidenceRegistry.sol";
import {IIndexRounds} from "./IIndexRounds.sol";

/// @notice A recorded round, with the evidence pack behind it.
struct RecordedRound {
    AepId aepId;
    uint80 roundId;
    int64 value;
    uint40 from;
    uint40 to;
}

/// @title Final evidence of one feed, as Chainlink's AggregatorV2V3Interface
/// @notice It records and answers as `IIndexRounds` does, with three differences.
///
/// Round IDs rise with time, also when a period is anchored late. An ID is the end of the anchor's window, shifted left
/// by 33 bits, plus twice the anchor's sequence. So IDs are even, and not consecutive. `getRoundData(id - 1)` returns the
/// newest round of an earlier window, with its own ID. `getRoundData` also takes the sequence of an anchor in place of its ID.
///
/// An anchor can be registered while it is still open. It then answers from the second in which it is final, even if a
/// newer anchor hides it in the registry and nobody has recorded it yet.
///
/// It also has the older functions, such as `latestAnswer`. Each of them reverts when `latestRoundData` or
/// `getRoundData` would, so none returns a stale value or a placeholder of 0.
/// @dev Anyone can deploy one, so check its `feedId` and limits before you read it. If the newest recorded round is
/// proved false, reading reverts until a later one is final. If a round that was not yet recorded is proved false, or is
/// hidden by a newer anchor before it was registered, the round before it answers again while it is young enough.
interface IFeedAggregator is IIndexRounds, AggregatorV2V3Interface {
    event RoundRegistered(uint80 indexed roundId, AepId indexed aepId);

    /// @notice Makes an anchor of the feed known before it is final. Anyone can call. It is served only once it is final.
    function register(AepId aepId) external returns (uint80 roundId);

    /// @notice Returns how many rounds were recorded, with those that were proved false since.
    function roundCount() external view returns (uint32);

    /// @notice Returns the newest final rounds that it knows, newest first. A reader then needs no events.
    /// @param maxCount the most rounds to return
    function recentRounds(uint256 maxCount) external view returns (RecordedRound[] memory rounds);
}
