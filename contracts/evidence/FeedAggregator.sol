// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AggregatorInterface} from "@chainlink/contracts/src/v0.8/shared/interfaces/AggregatorInterface.sol";
import {AggregatorV3Interface} from "@chainlink/contracts/src/v0.8/shared/interfaces/AggregatorV3Interface.sol";
import {ShortString, ShortStrings} from "@openzeppelin/contracts/utils/ShortStrings.sol";

import {AepId, Anchor, AnchorFlags, AnchorState, FeedId, IEvidenceRegistry} from "./IEvidenceRegistry.sol";
import {IFeedAggregator, RecordedRound} from "./IFeedAggregator.sol";
import {Flaw, IIndexRounds} from "./IIndexRounds.sol";

/// @title The final evidence of one feed, read as a Chainlink price feed
/// @dev It succeeds `IndexRounds`, and shares no code with it, because the bytecode of that contract must not change.
contract FeedAggregator is IFeedAggregator {
    using ShortStrings for *;

    struct Round {
        // slot 0: 8 + 5 + 10 + 1 bytes; the end of the window is part of the round's ID
        int64 value;
        uint40 from;
        uint80 previousId; // the next lower ID that is known, or 0
        bool isRecorded; // false while it is only registered
        // slot 1
        AepId aepId; // 0 if the round is unknown
    }

    bytes12 private constant DECIMALS_KEY = hex"2c22646563696d616c73223a"; // ,"decimals":
    /// @dev Below the end of its window, an ID has 32 bits of sequence and a zero. So `id - 1` is never the ID of a round.
    uint8 private constant TIME_SHIFT = 33;

    /// @inheritdoc IIndexRounds
    IEvidenceRegistry public immutable registry;
    /// @inheritdoc IIndexRounds
    FeedId public immutable feedId;
    /// @inheritdoc AggregatorV3Interface
    uint8 public immutable decimals;
    /// @inheritdoc IIndexRounds
    uint40 public immutable maxAgeSeconds;
    /// @inheritdoc IIndexRounds
    uint8 public immutable minEql;
    /// @inheritdoc IIndexRounds
    bool public immutable acceptsProvisional;
    ShortString private immutable DESCRIPTION;

    /// @dev A linked list in the order of the IDs, which begins at `_newestId`.
    mapping(uint256 roundId => Round) private _rounds;
    uint80 private _newestId;
    /// @inheritdoc IFeedAggregator
    uint32 public roundCount;
    uint32 private _knownCount;
    mapping(uint256 sequence => uint80 roundId) private _idOfSequence;

    /// @param specification the feed's specification, in the bytes whose hash is its ID: the decimals are read from them
    /// @param description_ at most 31 bytes
    constructor(
        IEvidenceRegistry registry_,
        bytes memory specification,
        uint40 maxAgeSeconds_,
        uint8 minEql_,
        bool acceptsProvisional_,
        string memory description_
    ) {
        registry = registry_;
        feedId = FeedId.wrap(keccak256(specification));
        decimals = _decimalsIn(specification);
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
        Flaw flaw = flawOf(anchor, state == AnchorState.Void ? state : AnchorState.Final);
        if (flaw != Flaw.None) revert Rounds_Flawed(roundId, flaw);
        if (_isKnown(roundId) && _stateOf(roundId) != AnchorState.Void) revert Rounds_AlreadyRecorded(roundId);
        _store(roundId, aepId, anchor);
        emit RoundRegistered(roundId, aepId);
    }

    /// @inheritdoc IIndexRounds
    /// @dev INV-EV-16
    function record(AepId aepId) external returns (uint80 roundId) {
        (Anchor memory anchor, AnchorState state) = _anchorOf(aepId);
        roundId = _idOf(anchor);
        Flaw flaw = flawOf(anchor, state);
        if (flaw != Flaw.None) revert Rounds_Flawed(roundId, flaw);
        Round storage round = _rounds[roundId];
        if (!_counts(roundId)) _store(roundId, aepId, anchor);
        else if (round.isRecorded || AepId.unwrap(round.aepId) != AepId.unwrap(aepId))
            revert Rounds_AlreadyRecorded(roundId);
        round.isRecorded = true;
        ++roundCount;

        emit RoundRecorded(roundId, aepId, anchor.value, anchor.from, anchor.to);
        if (roundId != _newestFinalId()) return roundId;
        (Anchor memory latest, AnchorState latestState) = registry.latestOf(feedId);
        if (_idOf(latest) > roundId && flawOf(latest, latestState) == Flaw.None) return roundId;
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
        return 3;
    }

    /// @inheritdoc AggregatorV3Interface
    function latestRoundData()
        public
        view
        returns (uint80 roundId, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound)
    {
        (Anchor memory anchor, AnchorState state) = registry.latestOf(feedId);
        Flaw flaw = flawOf(anchor, state);
        (roundId, answer, startedAt) = (_idOf(anchor), anchor.value, anchor.from);
        uint80 knownId = _newestFinalId();
        if (knownId != 0 && (flaw != Flaw.None || roundId <= knownId)) {
            roundId = knownId;
            (answer, startedAt) = (_rounds[roundId].value, _rounds[roundId].from);
        } else if (flaw != Flaw.None) {
            revert Rounds_Flawed(roundId, flaw);
        }
        (updatedAt, answeredInRound) = (roundId >> TIME_SHIFT, roundId);
        if (block.timestamp > updatedAt + maxAgeSeconds)
            revert Rounds_Stale(updatedAt, block.timestamp - maxAgeSeconds);
    }

    /// @inheritdoc IIndexRounds
    function flawOf(Anchor memory anchor, AnchorState state) public view returns (Flaw) {
        if (state != AnchorState.Final && state != AnchorState.Upheld) return Flaw.NotFinal;
        if (anchor.eql < minEql) return Flaw.EqlTooLow;
        if (!acceptsProvisional && anchor.flags & AnchorFlags.PROVISIONAL != 0) return Flaw.Provisional;
        return Flaw.None;
    }

    function _store(uint80 roundId, AepId aepId, Anchor memory anchor) private {
        if (!_isKnown(roundId)) _link(roundId);
        Round storage round = _rounds[roundId];
        (round.value, round.from, round.isRecorded, round.aepId) = (anchor.value, anchor.from, false, aepId);
        if (!_counts(_idOfSequence[anchor.sequence])) _idOfSequence[anchor.sequence] = roundId;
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

    /// @dev Returns 0 if there is none, or if a later round was recorded and then proved false. The loop passes the
    /// anchors since the last final one, which only a quorum can add to.
    function _newestFinalId() private view returns (uint80 roundId) {
        for (roundId = _newestId; roundId != 0 && !_counts(roundId); roundId = _rounds[roundId].previousId)
            if (_rounds[roundId].isRecorded) return 0;
    }

    /// @param asked a round's ID, one less than the ID of the round after it, or an anchor's sequence
    function _find(uint256 asked) private view returns (uint80, int256, uint256, uint256, uint80) {
        if (asked >= type(uint80).max) revert Rounds_UnknownRound(asked);
        uint80 roundId = asked >> TIME_SHIFT == 0 ? _idOfSequence[asked] : uint80(asked);
        if (_counts(roundId)) return _recorded(roundId);

        (Anchor memory anchor, AnchorState state) = registry.latestOf(feedId);
        uint80 latestId = _idOf(anchor);
        if (asked == latestId || asked == anchor.sequence) {
            Flaw flaw = flawOf(anchor, state);
            if (flaw != Flaw.None) revert Rounds_Flawed(latestId, flaw);
            return (latestId, anchor.value, anchor.from, anchor.to, latestId);
        }

        if (_isKnown(asked + 1)) roundId = _rounds[asked + 1].previousId;
        else roundId = asked + 1 == latestId && latestId > _newestId ? _newestId : 0;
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
        return (uint80(anchor.to) << TIME_SHIFT) | (uint80(anchor.sequence) << 1);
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
