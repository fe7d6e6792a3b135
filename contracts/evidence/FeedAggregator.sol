// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AggregatorInterface} from "@chainlink/contracts/src/v0.8/shared/interfaces/AggregatorInterface.sol";
import {AggregatorV3Interface} from "@chainlink/contracts/src/v0.8/shared/interfaces/AggregatorV3Interface.sol";
import {ShortString, ShortStrings} from "@openzeppelin/contracts/utils/ShortStrings.sol";

import {IEvidenceHolds, Timeline} from "./IEvidenceHolds.sol";
import {AepId, Anchor, AnchorFlags, AnchorState, FeedId, IEvidenceRegistry} from "./IEvidenceRegistry.sol";
import {IFeedAggregator, RecordedRound, RoundFlaw} from "./IFeedAggregator.sol";

/// @title The final evidence of one feed, read as a Chainlink price feed
/// @dev It succeeds `IndexRounds`, and shares no code with it, because the bytecode of that contract must not change.
contract FeedAggregator is IFeedAggregator {
    using ShortStrings for *;

    struct Round {
        // slot 0: 8 + 5 + 10 + 5 + 1 bytes; the end of the window is part of the round's ID
        int64 value;
        uint40 from;
        uint80 previousId; // the next lower ID that is known, or 0
        uint40 skippedUntil; // the end of its first challenge window, or 0 if `latestRoundData` must not skip it
        bool isRecorded; // false while it is only registered
        // slot 1
        AepId aepId; // 0 if the round is unknown
    }

    bytes12 private constant DECIMALS_KEY = hex"2c22646563696d616c73223a"; // ,"decimals":
    /// @dev INV-EV-30. An ID has 34 bits for the end of its window, which last until the year 2514, then 32 bits of sequence
    /// and 14 zeros. A revision can have the next sequence after its original, and the zeros keep their IDs apart: each
    /// number between them costs a cold read, so even a loop that catches reverts cannot cross within 2^24 gas.
    uint8 private constant SEQUENCE_SHIFT = 14;
    uint8 private constant TIME_SHIFT = SEQUENCE_SHIFT + 32;

    /// @inheritdoc IFeedAggregator
    IEvidenceRegistry public immutable registry;
    /// @inheritdoc IFeedAggregator
    FeedId public immutable feedId;
    /// @inheritdoc AggregatorV3Interface
    uint8 public immutable decimals;
    /// @inheritdoc IFeedAggregator
    uint40 public immutable minWindowSeconds;
    /// @inheritdoc IFeedAggregator
    uint40 public immutable maxWindowSeconds;
    /// @inheritdoc IFeedAggregator
    uint40 public immutable maxAgeSeconds;
    /// @inheritdoc IFeedAggregator
    uint8 public immutable minEql;
    /// @inheritdoc IFeedAggregator
    bool public immutable acceptsProvisional;
    ShortString private immutable DESCRIPTION;

    /// @dev A linked list in the order of the IDs, which begins at `_newestId`.
    mapping(uint256 roundId => Round) private _rounds;
    uint80 private _newestId;
    /// @inheritdoc IFeedAggregator
    uint32 public roundCount;
    uint32 private _knownCount;

    /// @param specification the feed's specification, in the bytes whose hash is its ID: the decimals are read from them
    /// @param description_ at most 31 bytes
    constructor(
        IEvidenceRegistry registry_,
        bytes memory specification,
        uint40 minWindowSeconds_,
        uint40 maxWindowSeconds_,
        uint40 maxAgeSeconds_,
        uint8 minEql_,
        bool acceptsProvisional_,
        string memory description_
    ) {
        if (minWindowSeconds_ == 0 || minWindowSeconds_ > maxWindowSeconds_)
            revert Rounds_BadWindowLimits(minWindowSeconds_, maxWindowSeconds_);
        registry = registry_;
        feedId = FeedId.wrap(keccak256(specification));
        decimals = _decimalsIn(specification);
        minWindowSeconds = minWindowSeconds_;
        maxWindowSeconds = maxWindowSeconds_;
        maxAgeSeconds = maxAgeSeconds_;
        minEql = minEql_;
        acceptsProvisional = acceptsProvisional_;
        DESCRIPTION = description_.toShortString();
    }

    /// @inheritdoc IFeedAggregator
    function register(AepId aepId) external returns (uint80 roundId) {
        (Anchor memory anchor, AnchorState state) = _anchorOf(aepId);
        roundId = _idOf(anchor);
        // It must be fit to answer as soon as it is final.
        RoundFlaw flaw = flawOf(anchor, state == AnchorState.Void ? state : AnchorState.Final);
        if (flaw != RoundFlaw.None) revert Rounds_Flawed(roundId, flaw);
        if (_isKnown(roundId) && _stateOf(roundId) != AnchorState.Void) revert Rounds_AlreadyRecorded(roundId);
        uint40 skippedUntil = state == AnchorState.Anchored ? _firstChallengeEnd(aepId, anchor.finalAt) : 0;
        _store(roundId, aepId, anchor);
        _rounds[roundId].skippedUntil = skippedUntil;
        emit RoundRegistered(roundId, aepId);
    }

    /// @inheritdoc IFeedAggregator
    /// @dev INV-EV-16
    function record(AepId aepId) external returns (uint80 roundId) {
        (Anchor memory anchor, AnchorState state) = _anchorOf(aepId);
        roundId = _idOf(anchor);
        RoundFlaw flaw = flawOf(anchor, state);
        if (flaw != RoundFlaw.None) revert Rounds_Flawed(roundId, flaw);
        Round storage round = _rounds[roundId];
        if (!_counts(roundId)) _store(roundId, aepId, anchor);
        else if (round.isRecorded || AepId.unwrap(round.aepId) != AepId.unwrap(aepId))
            revert Rounds_AlreadyRecorded(roundId);
        (round.isRecorded, round.skippedUntil) = (true, 0);
        ++roundCount;

        emit RoundRecorded(roundId, aepId, anchor.value, anchor.from, anchor.to);
        if (roundId != _newestFinalId()) return roundId;
        (Anchor memory latest, RoundFlaw latestFlaw) = _latestAnchor();
        if (_idOf(latest) > roundId && latestFlaw == RoundFlaw.None) return roundId;
        emit NewRound(roundId, msg.sender, anchor.from);
        emit AnswerUpdated(anchor.value, roundId, anchor.to);
    }

    /// @inheritdoc AggregatorInterface
    function latestAnswer() external view returns (int256 answer) {
        (, answer, , , ) = latestRoundData();
    }

    /// @inheritdoc AggregatorInterface
    function latestTimestamp() external view returns (uint256 updatedAt) {
        (, , , updatedAt, ) = latestRoundData();
    }

    /// @inheritdoc AggregatorInterface
    function latestRound() external view returns (uint256 roundId) {
        (roundId, , , , ) = latestRoundData();
    }

    /// @inheritdoc AggregatorInterface
    function getAnswer(uint256 roundId) external view returns (int256 answer) {
        (, answer, , , ) = _find(roundId);
    }

    /// @inheritdoc AggregatorInterface
    function getTimestamp(uint256 roundId) external view returns (uint256 updatedAt) {
        (, , , updatedAt, ) = _find(roundId);
    }

    /// @inheritdoc AggregatorV3Interface
    function getRoundData(uint80 roundId) external view returns (uint80, int256, uint256, uint256, uint80) {
        return _find(roundId);
    }

    /// @inheritdoc IFeedAggregator
    function recentRounds(uint256 maxCount) external view returns (RecordedRound[] memory rounds) {
        rounds = new RecordedRound[](maxCount < _knownCount ? maxCount : _knownCount);
        uint256 count = 0;
        for (uint80 id = _newestId; id != 0 && count < rounds.length; id = _rounds[id].previousId) {
            if (!_counts(id)) continue;
            Round storage round = _rounds[id];
            rounds[count++] = RecordedRound(round.aepId, id, round.value, round.from, uint40(id >> TIME_SHIFT));
        }
        // Rounds that are open or void leave empty places at the end.
        assembly ("memory-safe") {
            mstore(rounds, count)
        }
    }

    /// @inheritdoc AggregatorV3Interface
    function description() external view returns (string memory) {
        return DESCRIPTION.toString();
    }

    /// @inheritdoc AggregatorV3Interface
    function version() external pure returns (uint256) {
        return 4;
    }

    /// @inheritdoc AggregatorV3Interface
    function latestRoundData()
        public
        view
        returns (uint80 roundId, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound)
    {
        (Anchor memory anchor, RoundFlaw flaw) = _latestAnchor();
        (roundId, answer, startedAt) = (_idOf(anchor), anchor.value, anchor.from);
        uint80 knownId = _newestFinalId();
        if (knownId != 0 && (flaw != RoundFlaw.None || roundId <= knownId)) {
            roundId = knownId;
            (answer, startedAt) = (_rounds[roundId].value, _rounds[roundId].from);
        } else if (flaw != RoundFlaw.None) {
            revert Rounds_Flawed(roundId, flaw);
        }
        (updatedAt, answeredInRound) = (roundId >> TIME_SHIFT, roundId);
        if (block.timestamp > updatedAt + maxAgeSeconds)
            revert Rounds_Stale(updatedAt, block.timestamp - maxAgeSeconds);
    }

    /// @inheritdoc IFeedAggregator
    /// @dev INV-EV-29
    function flawOf(Anchor memory anchor, AnchorState state) public view returns (RoundFlaw) {
        uint256 from = anchor.from;
        if (anchor.to < from + minWindowSeconds || anchor.to > from + maxWindowSeconds) return RoundFlaw.OtherWindow;
        if (state != AnchorState.Final && state != AnchorState.Upheld) return RoundFlaw.NotFinal;
        if (anchor.eql < minEql) return RoundFlaw.EqlTooLow;
        if (!acceptsProvisional && anchor.flags & AnchorFlags.PROVISIONAL != 0) return RoundFlaw.Provisional;
        return RoundFlaw.None;
    }

    function _store(uint80 roundId, AepId aepId, Anchor memory anchor) private {
        if (!_isKnown(roundId)) _link(roundId);
        Round storage round = _rounds[roundId];
        (round.value, round.from, round.isRecorded, round.aepId) = (anchor.value, anchor.from, false, aepId);
    }

    /// @dev Inserts a new ID into the list. The loop passes the rounds that are later than this one. Only a quorum can
    /// add to them, and a new period passes none.
    function _link(uint80 roundId) private {
        (uint80 laterId, uint80 earlierId) = (0, _newestId);
        while (earlierId > roundId) (laterId, earlierId) = (earlierId, _rounds[earlierId].previousId);
        _rounds[roundId].previousId = earlierId;
        if (laterId == 0) _newestId = roundId;
        else _rounds[laterId].previousId = roundId;
        ++_knownCount;
    }

    function _anchorOf(AepId aepId) private view returns (Anchor memory anchor, AnchorState state) {
        FeedId found;
        (found, anchor, state) = registry.evidenceOf(aepId);
        if (FeedId.unwrap(found) != FeedId.unwrap(feedId)) revert Rounds_OtherFeed(found);
    }

    /// @dev INV-EV-31. Returns 0 for an anchor that a hold has reached, and on a registry that cannot tell. Too little gas
    /// for `timeline` leaves too little to store the round, so no caller can choose that outcome.
    /// @param finalAt of an open anchor that is not disputed; only a hold has moved it
    function _firstChallengeEnd(AepId aepId, uint40 finalAt) private view returns (uint40) {
        try IEvidenceHolds(address(registry)).timeline(aepId) returns (Timeline memory timeline) {
            return finalAt == timeline.anchoredAt + registry.challengeSeconds() ? finalAt : 0;
        } catch {
            return 0;
        }
    }

    /// @dev Returns the registry's latest anchor. If a ruling has upheld it early, it is skipped as in the list. Otherwise
    /// it would answer until the next anchor hides it, and then the round before it would answer again.
    function _latestAnchor() private view returns (Anchor memory anchor, RoundFlaw flaw) {
        AnchorState state;
        (anchor, state) = registry.latestOf(feedId);
        flaw = flawOf(anchor, state);
        if (flaw == RoundFlaw.None && block.timestamp < _rounds[_idOf(anchor)].skippedUntil) flaw = RoundFlaw.NotFinal;
    }

    /// @dev Returns 0 if there is none, or if a later round was recorded and then proved false. The loop passes the
    /// anchors since the last final one, which only a quorum can add to. INV-EV-31: a skipped round costs one slot, and no call.
    function _newestFinalId() private view returns (uint80 roundId) {
        for (roundId = _newestId; roundId != 0;) {
            Round storage round = _rounds[roundId];
            if (block.timestamp >= round.skippedUntil) {
                if (_counts(roundId)) return roundId;
                if (round.isRecorded) return 0;
            }
            roundId = round.previousId;
        }
    }

    /// @dev It skips nothing, so that a walk back misses no final period.
    /// @param asked a round's ID, or one less than the ID of the round after it
    function _find(uint256 asked) private view returns (uint80, int256, uint256, uint256, uint80) {
        if (asked >= type(uint80).max) revert Rounds_UnknownRound(asked);
        uint80 roundId = uint80(asked);
        if (_counts(roundId)) return _recorded(roundId);

        (Anchor memory anchor, AnchorState state) = registry.latestOf(feedId);
        uint80 latestId = _idOf(anchor);
        RoundFlaw flaw = flawOf(anchor, state);
        if (asked == latestId) {
            if (flaw != RoundFlaw.None) revert Rounds_Flawed(latestId, flaw);
            return (latestId, anchor.value, anchor.from, anchor.to, latestId);
        }

        if (_isKnown(asked + 1)) roundId = _rounds[asked + 1].previousId;
        else roundId = asked + 1 == latestId && flaw == RoundFlaw.None && latestId > _newestId ? _newestId : 0;
        // The loop passes only rounds that are open or void, and earlier values for the same end of a window.
        while (roundId != 0 && (roundId >> TIME_SHIFT == (asked + 1) >> TIME_SHIFT || !_counts(roundId)))
            roundId = _rounds[roundId].previousId;
        if (roundId == 0) revert Rounds_UnknownRound(asked);
        return _recorded(roundId);
    }

    function _recorded(uint80 roundId) private view returns (uint80, int256, uint256, uint256, uint80) {
        Round storage round = _rounds[roundId];
        return (roundId, round.value, round.from, roundId >> TIME_SHIFT, roundId);
    }

    function _isKnown(uint256 roundId) private view returns (bool) {
        return AepId.unwrap(_rounds[roundId].aepId) != 0;
    }

    function _stateOf(uint256 roundId) private view returns (AnchorState) {
        return registry.stateOf(_rounds[roundId].aepId);
    }

    /// @dev INV-EV-16: a registered round may still be open, and a recorded one may have been proved false since.
    function _counts(uint256 roundId) private view returns (bool) {
        if (!_isKnown(roundId)) return false;
        AnchorState state = _stateOf(roundId);
        return state == AnchorState.Final || state == AnchorState.Upheld;
    }

    function _idOf(Anchor memory anchor) private pure returns (uint80) {
        return (uint80(anchor.to) << TIME_SHIFT) | (uint80(anchor.sequence) << SEQUENCE_SHIFT);
    }

    /// @dev The first `,"decimals":` is the key itself: keys are sorted, only the text of `datasetVersion` comes before, and a quote
    /// inside a text is escaped. A feed has 0 to 9 decimals, so one digit and a comma follow.
    function _decimalsIn(bytes memory specification) private pure returns (uint8) {
        for (uint256 start = 0; start + 14 <= specification.length; ++start) {
            bytes32 word;
            assembly ("memory-safe") {
                word := mload(add(add(specification, 0x20), start))
            }
            if (bytes12(word) != DECIMALS_KEY) continue;
            if (word[12] < "0" || word[12] > "9" || word[13] != ",") break;
            return uint8(word[12]) - 0x30;
        }
        revert Rounds_NoDecimals();
    }
}
