// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AggregatorV3Interface} from "@chainlink/contracts/src/v0.8/shared/interfaces/AggregatorV3Interface.sol";
import {ShortString, ShortStrings} from "@openzeppelin/contracts/utils/ShortStrings.sol";

import {AepId, Anchor, AnchorFlags, AnchorState, FeedId, IEvidenceRegistry} from "./IEvidenceRegistry.sol";
import {Flaw, IIndexRounds} from "./IIndexRounds.sol";

/// @title The final evidence of one feed, read as an AggregatorV3
contract IndexRounds is IIndexRounds {
    using ShortStrings for *;

    struct Round {
        // 8 + 5 + 5 bytes
        int64 value;
        uint40 from;
        uint40 to; // 0 if nothing was recorded
    }

    bytes12 private constant DECIMALS_KEY = hex"2c22646563696d616c73223a"; // ,"decimals":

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

    mapping(uint256 roundId => Round) private _rounds;
    /// @dev Of the recorded rounds the one whose window ends last; of several, the highest.
    uint32 private _latest;
    mapping(uint256 roundId => AepId) private _packs;

    /// @param specification the feed's words, in the bytes whose hash is its id: the decimals are read from them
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

    /// @inheritdoc IIndexRounds
    function record(AepId aepId) external returns (uint80) {
        (FeedId found, Anchor memory anchor, AnchorState state) = registry.evidenceOf(aepId);
        if (FeedId.unwrap(found) != FeedId.unwrap(feedId)) revert Rounds_OtherFeed(found);
        uint32 roundId = anchor.sequence;
        Flaw flaw = flawOf(anchor, state);
        if (flaw != Flaw.None) revert Rounds_Flawed(roundId, flaw);
        if (_counts(roundId)) revert Rounds_AlreadyRecorded(roundId);
        uint40 latestTo = _counts(_latest) ? _rounds[_latest].to : 0;
        _rounds[roundId] = Round({value: anchor.value, from: anchor.from, to: anchor.to});
        _packs[roundId] = aepId;
        if (anchor.to > latestTo || (anchor.to == latestTo && roundId > _latest)) _latest = roundId;
        emit RoundRecorded(roundId, aepId, anchor.value, anchor.from, anchor.to);
        return roundId;
    }

    /// @inheritdoc AggregatorV3Interface
    function latestRoundData() external view returns (uint80, int256, uint256, uint256, uint80) {
        (Anchor memory anchor, AnchorState state) = registry.latestOf(feedId);
        Flaw flaw = flawOf(anchor, state);
        uint32 roundId = anchor.sequence;
        Round memory round = Round({value: anchor.value, from: anchor.from, to: anchor.to});
        if (flaw != Flaw.None) {
            if (!_counts(_latest)) revert Rounds_Flawed(roundId, flaw);
            roundId = _latest;
            round = _rounds[roundId];
        }
        if (block.timestamp > uint256(round.to) + maxAgeSeconds)
            revert Rounds_Stale(round.to, block.timestamp - maxAgeSeconds);
        return _answer(roundId, round);
    }

    /// @inheritdoc AggregatorV3Interface
    function getRoundData(uint80 roundId) external view returns (uint80, int256, uint256, uint256, uint80) {
        if (_counts(roundId)) return _answer(roundId, _rounds[roundId]);
        (Anchor memory anchor, AnchorState state) = registry.latestOf(feedId);
        if (roundId != anchor.sequence) revert Rounds_UnknownRound(roundId);
        Flaw flaw = flawOf(anchor, state);
        if (flaw != Flaw.None) revert Rounds_Flawed(roundId, flaw);
        return _answer(roundId, Round({value: anchor.value, from: anchor.from, to: anchor.to}));
    }

    /// @inheritdoc AggregatorV3Interface
    function description() external view returns (string memory) {
        return DESCRIPTION.toString();
    }

    /// @inheritdoc AggregatorV3Interface
    function version() external pure returns (uint256) {
        return 2;
    }

    /// @inheritdoc IIndexRounds
    function flawOf(Anchor memory anchor, AnchorState state) public view returns (Flaw) {
        if (state != AnchorState.Final && state != AnchorState.Upheld) return Flaw.NotFinal;
        if (anchor.eql < minEql) return Flaw.EqlTooLow;
        if (!acceptsProvisional && anchor.flags & AnchorFlags.PROVISIONAL != 0) return Flaw.Provisional;
        return Flaw.None;
    }

    /// @dev INV-EV-16: a recorded round was final, but may have been proved false since.
    function _counts(uint256 roundId) private view returns (bool) {
        return _rounds[roundId].to != 0 && registry.stateOf(_packs[roundId]) != AnchorState.Void;
    }

    function _answer(
        uint80 roundId,
        Round memory round
    ) private pure returns (uint80, int256, uint256, uint256, uint80) {
        return (roundId, round.value, round.from, round.to, roundId);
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
