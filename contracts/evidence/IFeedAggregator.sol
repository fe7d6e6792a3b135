// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {AggregatorV2V3Interface} from "@chainlink/contracts/src/v0.8/shared/interfaces/AggregatorV2V3Interface.sol";

import {AepId, Anchor, AnchorState, FeedId, IEvidenceRegistry} from "./IEvidenceRegistry.sol";

/// @notice Why an anchor cannot be the answer of a `FeedAggregator`; `None` if it can.
/// @dev The first four have the numbers of `Flaw` in `IIndexRounds`, so one client reads both contracts.
enum RoundFlaw {
    None,
    NotFinal, // open, disputed or void
    EqlTooLow,
    Provisional,
    OtherWindow // shorter or longer than the contract takes
}

/// @notice A recorded round, with the evidence pack behind it.
struct RecordedRound {
    AepId aepId;
    uint80 roundId;
    int64 value;
    uint40 from;
    uint40 to;
}

/// @title Final evidence of one feed, as Chainlink's AggregatorV2V3Interface
/// @notice A round is a final anchor of the feed whose window has a length that this contract takes. It ignores other
/// evidence, such as a season's total that was measured for a cover. `startedAt` and `updatedAt` are the start and end of
/// the window, so they tell how old the observation is, not the transaction. The latest round is the one that ends last.
///
/// The registry finds only its latest anchor without a pack's ID, and any newer anchor hides that one. So anyone can
/// register an anchor here while it is open, and record it when it is final. A registered anchor answers as soon as it is
/// final, without a further transaction. There is one exception, which saves gas: `latestRoundData` skips a registered
/// anchor until its first challenge window ends. If a ruling upholds it sooner, record it to have it answer at once. An
/// anchor that was registered while it was disputed or held is never skipped.
///
/// Round IDs rise with time, also when a period is anchored late. An ID is the end of the window, shifted left by 46 bits,
/// plus the anchor's sequence, shifted left by 14 bits. `getRoundData(id - 1)` returns the newest round of an earlier
/// window, with its own ID. The 16,382 numbers below `id - 1` revert, so a loop that counts down gets no period twice.
///
/// Each of the older functions, such as `latestAnswer`, reverts when `latestRoundData` or `getRoundData` would. So none
/// returns a stale value or a placeholder of 0.
/// @dev Anyone can deploy one, so check its `feedId` and limits before you read it. It checks a window's length, and not
/// where it begins. If the newest recorded round is proved false, reading reverts until a later one is final. If a round
/// that was not yet recorded is proved false, or is hidden by a newer anchor before it was registered, the round before it
/// answers again while it is young enough. If a dishonest quorum had two final anchors with one ID, the first that became
/// known here would stay.
///
/// Of its registry it needs only `evidenceOf`, `latestOf` and `stateOf`. When an open anchor is registered, it also tries
/// `timeline` and then asks for `challengeSeconds`. On a registry without `timeline`, it skips nothing.
interface IFeedAggregator is AggregatorV2V3Interface {
    event RoundRegistered(uint80 indexed roundId, AepId indexed aepId);
    event RoundRecorded(uint80 indexed roundId, AepId indexed aepId, int64 value, uint40 from, uint40 to);

    /// @notice The specification does not state its decimals in canonical form.
    error Rounds_NoDecimals();
    /// @notice The shortest window is 0, or is longer than the longest.
    error Rounds_BadWindowLimits(uint256 minWindowSeconds, uint256 maxWindowSeconds);
    /// @notice The pack belongs to this other feed.
    error Rounds_OtherFeed(FeedId feedId);
    /// @notice The anchor cannot be an answer.
    error Rounds_Flawed(uint256 roundId, RoundFlaw flaw);
    /// @notice The round is registered or recorded already.
    error Rounds_AlreadyRecorded(uint256 roundId);
    /// @notice No final round has this ID, or comes before the round whose ID is one higher.
    error Rounds_UnknownRound(uint256 roundId);
    /// @notice The latest round ended before `oldest`.
    error Rounds_Stale(uint256 updatedAt, uint256 oldest);

    /// @notice Makes an anchor of the feed known before it is final. Anyone can call. It is served only once it is final.
    /// @param aepId the ID of the evidence pack
    /// @return roundId the ID of its round
    /// @custom:reverts Rounds_OtherFeed, Rounds_Flawed, Rounds_AlreadyRecorded, Evidence_UnknownAep
    function register(AepId aepId) external returns (uint80 roundId);

    /// @notice Records a final anchor of the feed as a round. Anyone can call, in any order.
    /// @param aepId the ID of the evidence pack
    /// @return roundId the ID of its round
    /// @custom:reverts Rounds_OtherFeed, Rounds_Flawed, Rounds_AlreadyRecorded, Evidence_UnknownAep
    function record(AepId aepId) external returns (uint80 roundId);

    /// @notice Returns how many rounds were recorded, with those that were proved false since.
    function roundCount() external view returns (uint32);

    /// @notice Returns the newest final rounds that it knows, newest first. A reader then needs no events.
    /// @param maxCount the most rounds to return
    function recentRounds(uint256 maxCount) external view returns (RecordedRound[] memory rounds);

    /// @notice Returns why an anchor cannot be an answer, or `None`.
    /// @param anchor an anchor of the feed, as the registry returns it
    /// @param state its state
    function flawOf(Anchor memory anchor, AnchorState state) external view returns (RoundFlaw);

    /// @notice Returns the registry whose evidence it serves.
    function registry() external view returns (IEvidenceRegistry);

    /// @notice Returns the ID of its feed.
    function feedId() external view returns (FeedId);

    /// @notice Returns the length of the shortest window that it takes.
    function minWindowSeconds() external view returns (uint40);

    /// @notice Returns the length of the longest window that it takes.
    function maxWindowSeconds() external view returns (uint40);

    /// @notice Returns the maximum age of the latest answer, counted from the end of its window. Reading an older one
    /// reverts. Earlier rounds stay readable.
    function maxAgeSeconds() external view returns (uint40);

    /// @notice Returns the lowest evidence level that it takes.
    function minEql() external view returns (uint8);

    /// @notice Returns whether evidence marked as provisional, which may still be revised, counts as an answer.
    function acceptsProvisional() external view returns (bool);
}
