// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IAccessManager} from "@openzeppelin/contracts/access/manager/IAccessManager.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";

import {AnchorWord, AnchorWordLib} from "./AnchorWord.sol";
import {IBriefDisputes} from "./IBriefDisputes.sol";
import {CommitteeHold, IEvidenceHolds, Timeline} from "./IEvidenceHolds.sol";
import {AepId, Anchor, AnchorFlags, AnchorState, FeedId, IEvidenceRegistry} from "./IEvidenceRegistry.sol";
import {MerkleProof9162} from "./MerkleProof9162.sol";
import {OracleCommittee} from "./OracleCommittee.sol";
import {WindowHold, WindowHolds} from "./WindowHolds.sol";

/// @title Registry of anchored evidence
/// @dev Immutable, holds nothing, calls nobody but precompiles (and its authority, for restricted functions).
contract EvidenceRegistry is IEvidenceRegistry, IBriefDisputes, IEvidenceHolds, OracleCommittee, EIP712 {
    using WindowHolds for WindowHold[];

    uint40 private constant DISPUTE_SECONDS = 14 days;
    /// @dev From the anchor. Each dispute holds the copies of its pack, so without it a quorum could dispute them in turn for ever.
    uint40 private constant DISPUTABLE_SECONDS = 180 days;
    uint40 private constant MIN_CHALLENGE_SECONDS = 1 hours;
    uint40 private constant MAX_CHALLENGE_SECONDS = 30 days;
    bytes32 private constant REPORT_TYPEHASH = keccak256(
        "Report(bytes32 feedId,bytes32 aepRoot,int64 value,uint40 from,uint40 to,uint32 sequence,uint8 eql,uint8 flags,bytes32 receiptsRoot,uint32 configVersion)"
    );
    /// @dev of a header, the byte of the level
    uint256 private constant EQL_BYTE = 0xff << 72;
    /// @dev of a report's flags byte, what only the registry sets
    uint256 private constant STATE_FLAGS = 0xfc;

    /// @dev The reason for voiding a report that contradicts its pack.
    bytes32 private constant MISSTATED = keccak256("The report contradicts its evidence pack.");
    bytes32 private constant PROVED_FALSE = keccak256("The evidence was proved false.");

    /// @dev A word whose place is computed once, to be read and then written.
    struct Cell {
        AnchorWord word;
    }

    /// @dev What a word has no room for. It is stored once a pack is disputed or voided; until then it follows from the word.
    struct Record {
        // 5 + 5 + 5 + 4 + 4 + 1 bytes
        uint40 anchoredAt;
        uint40 disputedAt;
        uint40 voidedAt;
        uint32 configVersion;
        uint32 holdIndex; // of its dispute, among the holds of its window
        bool isStillHeld; // it was upheld during a hold
    }

    /// @inheritdoc IEvidenceHolds
    uint40 public immutable holdSeconds = DISPUTE_SECONDS;
    /// @inheritdoc IBriefDisputes
    uint40 public immutable briefSeconds = 4 days;
    /// @inheritdoc IEvidenceRegistry
    uint40 public immutable challengeSeconds;

    /// @dev Copies: EIP712 keeps its own to itself, and asks more of each use than a contract that nothing clones needs.
    uint256 private immutable CHAIN_ID = block.chainid;
    bytes32 private immutable DOMAIN_SEPARATOR;

    mapping(AepId aepId => Cell) private _anchors;
    /// @dev A copy of the word of the feed's latest anchor, always equal to it but for the feed's cap, which it carries in bits that
    /// no level uses; only the cap where nothing is anchored yet. It spares each report a second read, which a reference to the
    /// anchor would cost it, and a third for the cap.
    mapping(FeedId feedId => Cell) private _latest;
    mapping(uint24 feedIndex => FeedId) private _feeds; // from 1
    /// @dev Windows of feeds of which a report was voided at once.
    mapping(uint256 window => bool) private _hasVoided;
    uint24 private _feedCount;
    /// @dev No hold or proof reaches a pack that was anchored after this time. So most reads cost only this slot more.
    uint40 private _contestedUntil;
    /// @inheritdoc IEvidenceHolds
    uint32 public falseCount;
    mapping(AepId aepId => Record) private _records;
    /// @dev The root of a feed's latest anchor, if that was disputed. Anchoring does not pay for keeping it.
    mapping(FeedId feedId => AepId) private _latestDisputed;
    mapping(uint256 window => mapping(uint32 configVersion => WindowHold[])) private _windowHolds;
    mapping(uint32 configVersion => CommitteeHold[]) private _committeeHolds;
    /// @inheritdoc IEvidenceHolds
    mapping(uint32 configVersion => uint40) public discreditedAt;
    /// @inheritdoc IEvidenceHolds
    mapping(uint32 configVersion => uint40) public contestedUntil;

    constructor(
        address authority,
        uint40 challengeSeconds_
    ) AccessManaged(authority) OracleCommittee(challengeSeconds_) EIP712("Nexus Evidence", "1") {
        if (challengeSeconds_ < MIN_CHALLENGE_SECONDS || challengeSeconds_ > MAX_CHALLENGE_SECONDS) {
            revert Evidence_ChallengeOutOfRange(challengeSeconds_, MIN_CHALLENGE_SECONDS, MAX_CHALLENGE_SECONDS);
        }
        challengeSeconds = challengeSeconds_;
        DOMAIN_SEPARATOR = _domainSeparatorV4();
    }

    /// @inheritdoc IEvidenceRegistry
    function anchor(
        FeedId feedId,
        AepId aepId,
        bytes32 receiptsRoot,
        bytes32 header,
        bytes calldata signatures
    ) public virtual {
        uint256 head = uint256(header);
        if (!_isSound(aepId, head)) _refuseReport(aepId, head);
        Cell storage cell = _anchors[aepId];
        if (!cell.word.isNone()) revert Evidence_AlreadyAnchored(aepId);
        Cell storage latestCell = _latest[feedId];
        AnchorWord latest = latestCell.word;
        AnchorWord word = AnchorWord.wrap(head);
        if (!word.follows(latest)) _refuseNext(word, latest);
        _requireQuorum(uint32(head >> 32), uint32(head), reportDigest(feedId, aepId, receiptsRoot, header), signatures);

        uint256 feedIndex = latest.feedIndex();
        if (feedIndex == 0) feedIndex = _openFeed(feedId);
        uint256 finalAt;
        unchecked {
            finalAt = block.timestamp + challengeSeconds;
        }
        word = AnchorWordLib.pack(head, finalAt, feedIndex);
        cell.word = word;
        if (word.isNotBefore(latest)) latestCell.word = word.withCapOf(latest);
        emit AepAnchored(aepId, feedId, header, receiptsRoot, uint40(finalAt));
    }

    /// @inheritdoc IEvidenceRegistry
    function dispute(AepId aepId, bytes32 reasonHash) external restricted {
        _dispute(aepId, reasonHash, DISPUTE_SECONDS, AnchorFlags.DISPUTED);
    }

    /// @inheritdoc IBriefDisputes
    function disputeBriefly(AepId aepId, bytes32 reasonHash) external restricted {
        _dispute(aepId, reasonHash, briefSeconds, AnchorFlags.DISPUTED | AnchorFlags.BRIEF);
    }

    /// @inheritdoc IEvidenceRegistry
    /// @dev INV-EV-28
    function rule(AepId aepId, bool upheld, bytes32 reasonHash) external restricted {
        AnchorWord word = _disputed(aepId);
        if (!upheld) return _void(aepId, reasonHash);
        _replace(aepId, word.with(AnchorFlags.UPHELD).withFinalAt(uint40(block.timestamp)));
        emit AepUpheld(aepId, _msgSender(), reasonHash);
        _leaveHold(aepId, word);
        Record storage record = _records[aepId];
        if (!_isStillHeld(word, record)) return;
        record.isStillHeld = true;
        emit AepStillHeld(aepId, _heldUntil(word, record));
    }

    /// @inheritdoc IEvidenceRegistry
    /// @dev INV-EV-18
    function voidDisputed(AepId aepId, bytes32 reasonHash) external restricted {
        AnchorWord word = _disputed(aepId);
        uint256 window = word.windowOfFeed();
        if (_hasVoided[window]) revert Evidence_SignedAgain(aepId);
        _hasVoided[window] = true;
        _void(aepId, reasonHash);
    }

    /// @inheritdoc IEvidenceRegistry
    function voidMisstated(FeedId feedId, AepId aepId, bytes32 header) external restricted returns (bool isAnchored) {
        AnchorWord word = _anchors[aepId].word;
        isAnchored =
            word.isReport(uint256(header)) && FeedId.unwrap(_feeds[uint24(word.feedIndex())]) == FeedId.unwrap(feedId);
        (, AnchorState state) = _resolve(aepId, word);
        bool isOpen = state == AnchorState.Anchored || state == AnchorState.Disputed;
        if (isAnchored && isOpen) _void(aepId, MISSTATED);
    }

    /// @inheritdoc IEvidenceRegistry
    function extendDispute(AepId aepId, bytes32 reasonHash) external restricted {
        _extend(aepId, reasonHash);
    }

    /// @inheritdoc IBriefDisputes
    function holdDispute(AepId aepId, bytes32 reasonHash) external restricted {
        _extend(aepId, reasonHash);
    }

    /// @inheritdoc IEvidenceHolds
    /// @dev INV-EV-24
    function holdCommittee(uint32 configVersion, address operator) external restricted {
        if (!_hold(configVersion, operator)) revert Evidence_AlreadyHeld(configVersion, operator);
    }

    /// @inheritdoc IEvidenceHolds
    function liftHold(uint32 configVersion, address operator) external restricted {
        (CommitteeHold[] storage holds, uint256 index) = _findHold(configVersion, operator);
        if (index == holds.length) revert Evidence_NotHeld(configVersion, operator);
        CommitteeHold storage hold = holds[index];
        if (block.timestamp >= hold.heldUntil) return;
        hold.heldUntil = uint40(block.timestamp);
        emit CommitteeHeld(configVersion, operator, hold.heldFrom, hold.heldUntil);
    }

    /// @inheritdoc IEvidenceHolds
    function markFalse(AepId aepId) external {
        _requireProver();
        AnchorWord word = _anchors[aepId].word;
        if (word.has(AnchorFlags.PROVED_FALSE)) return;
        if (!word.has(AnchorFlags.VOID)) _void(aepId, PROVED_FALSE);
        _replace(aepId, _anchors[aepId].word.with(AnchorFlags.PROVED_FALSE));
        uint32 configVersion = _records[aepId].configVersion;
        ++falseCount;
        emit AepMarkedFalse(aepId, configVersion);
        _discredit(configVersion);
    }

    /// @inheritdoc IEvidenceHolds
    function voidAndHold(AepId aepId, address holder, bytes32 reasonHash) external {
        _requireProver();
        _known(aepId);
        AnchorWord word = _anchors[aepId].word;
        uint32 configVersion = _readRecord(aepId, word).configVersion;
        if (discreditedAt[configVersion] == 0) _hold(configVersion, holder);
        if (word.has(AnchorFlags.VOID)) return;
        ++falseCount;
        _void(aepId, reasonHash);
    }

    /// @inheritdoc IEvidenceHolds
    function discredit(uint32 configVersion) external {
        _requireProver();
        if (configVersion <= currentConfigVersion()) _discredit(configVersion);
    }

    /// @inheritdoc IEvidenceRegistry
    function capFeed(FeedId feedId, uint8 mostEql) external restricted {
        if (mostEql == 0 || mostEql > 4) revert Evidence_EqlOutOfRange(mostEql);
        Cell storage cell = _latest[feedId];
        cell.word = cell.word.withCap(mostEql);
        emit FeedCapped(feedId, mostEql);
    }

    /// @inheritdoc IEvidenceRegistry
    function capOf(FeedId feedId) external view returns (uint8) {
        return uint8(_latest[feedId].word.cap());
    }

    /// @inheritdoc IEvidenceRegistry
    function stateOf(AepId aepId) external view returns (AnchorState) {
        (, AnchorState state) = _resolve(aepId, _anchors[aepId].word);
        return state;
    }

    /// @inheritdoc IEvidenceHolds
    function timeline(AepId aepId) external view returns (Timeline memory) {
        (, AnchorState state) = _known(aepId);
        Record memory record = _readRecord(aepId, _anchors[aepId].word);
        if (state == AnchorState.Void && record.voidedAt == 0) record.voidedAt = discreditedAt[record.configVersion];
        return
            Timeline({
                anchoredAt: record.anchoredAt,
                disputedAt: record.disputedAt,
                voidedAt: record.voidedAt,
                configVersion: record.configVersion
            });
    }

    /// @inheritdoc IEvidenceHolds
    function announcerOf(uint32 configVersion) external view returns (address) {
        return _announcers[configVersion];
    }

    /// @inheritdoc IEvidenceHolds
    function committeeHolds(uint32 configVersion) external view returns (CommitteeHold[] memory) {
        return _committeeHolds[configVersion];
    }

    /// @inheritdoc IEvidenceRegistry
    function anchorOf(AepId aepId) external view returns (Anchor memory, AnchorState) {
        (AnchorWord word, AnchorState state) = _known(aepId);
        return (word.unpack(), state);
    }

    /// @inheritdoc IEvidenceRegistry
    function evidenceOf(AepId aepId) external view returns (FeedId feedId, Anchor memory, AnchorState) {
        (AnchorWord word, AnchorState state) = _known(aepId);
        return (_feeds[uint24(word.feedIndex())], word.unpack(), state);
    }

    /// @inheritdoc IEvidenceRegistry
    function latestOf(FeedId feedId) external view returns (Anchor memory, AnchorState) {
        AnchorWord word = _latest[feedId].word.uncapped();
        if (word.isNone()) revert Evidence_UnknownFeed(feedId);
        AnchorState state;
        (word, state) = _resolve(word.has(AnchorFlags.DISPUTED) ? _latestDisputed[feedId] : AepId.wrap(0), word);
        return (word.unpack(), state);
    }

    /// @inheritdoc IEvidenceRegistry
    function feedAt(uint24 feedIndex) external view returns (FeedId) {
        return _feeds[feedIndex];
    }

    /// @inheritdoc IEvidenceRegistry
    function verifyClaim(
        AepId aepId,
        bytes calldata content,
        bytes32 salt,
        uint256 index,
        uint256 size,
        bytes32[] calldata proof
    ) external view returns (bool) {
        _known(aepId);
        bytes32 leaf = MerkleProof9162.leafHash(salt, content);
        return MerkleProof9162.verify(AepId.unwrap(aepId), leaf, index, size, proof);
    }

    /// @inheritdoc IEvidenceRegistry
    function reportDigest(
        FeedId feedId,
        AepId aepId,
        bytes32 receiptsRoot,
        bytes32 header
    ) public view returns (bytes32 digest) {
        bytes32 typeHash = REPORT_TYPEHASH;
        bytes32 separator = block.chainid == CHAIN_ID ? DOMAIN_SEPARATOR : _domainSeparatorV4();
        // abi.encode of the eleven words, straight from the header
        assembly ("memory-safe") {
            let data := mload(0x40)
            mstore(data, typeHash)
            mstore(add(data, 0x20), feedId)
            mstore(add(data, 0x40), aepId)
            mstore(add(data, 0x60), sar(192, header)) // value, sign-extended
            mstore(add(data, 0x80), and(shr(152, header), 0xffffffffff)) // from
            mstore(add(data, 0xa0), and(shr(112, header), 0xffffffffff)) // to
            mstore(add(data, 0xc0), and(shr(80, header), 0xffffffff)) // sequence
            mstore(add(data, 0xe0), and(shr(72, header), 0xff)) // eql
            mstore(add(data, 0x100), and(shr(64, header), 0xff)) // flags
            mstore(add(data, 0x120), receiptsRoot)
            mstore(add(data, 0x140), and(shr(32, header), 0xffffffff)) // configVersion
            mstore(add(data, 0x22), keccak256(data, 0x160))
            mstore(add(data, 0x02), separator)
            mstore8(data, 0x19)
            mstore8(add(data, 0x01), 0x01)
            digest := keccak256(data, 0x42)
        }
    }

    /// @dev All at once: nobody but who sends a report that will be refused pays for knowing which. That the level is at most 4
    /// follows from its being within the cap of the feed.
    function _isSound(AepId aepId, uint256 head) private view returns (bool sound) {
        assembly ("memory-safe") {
            let to := and(shr(112, head), 0xffffffffff)
            sound := and(lt(and(shr(152, head), 0xffffffffff), to), iszero(gt(to, timestamp())))
            sound := and(sound, iszero(and(head, shl(64, STATE_FLAGS))))
            sound := and(sound, and(lt(0, and(head, EQL_BYTE)), lt(0, aepId)))
            sound := and(sound, iszero(gt(and(shr(80, head), 0xffffffff), timestamp()))) // INV-EV-26
        }
    }

    function _refuseReport(AepId aepId, uint256 head) private view {
        (uint256 from, uint256 to) = (uint40(head >> 152), uint40(head >> 112));
        (uint256 eql, uint256 flags) = (uint8(head >> 72), uint8(head >> 64));
        if (AepId.unwrap(aepId) == 0) revert Evidence_EmptyRoot();
        if (from >= to) revert Evidence_EmptyWindow(from, to);
        if (to > block.timestamp) revert Evidence_WindowNotOver(to, block.timestamp);
        if (eql == 0) revert Evidence_EqlOutOfRange(eql);
        uint256 sequence = AnchorWord.wrap(head).sequence();
        if (sequence > block.timestamp) revert Evidence_SequenceTooHigh(sequence, block.timestamp);
        revert Evidence_ReservedFlags(flags);
    }

    function _refuseNext(AnchorWord word, AnchorWord latest) private pure {
        if (word.eql() > 4) revert Evidence_EqlOutOfRange(word.eql());
        if (!word.isAbove(latest)) revert Evidence_SequenceNotAbove(word.sequence(), latest.sequence());
        revert Evidence_EqlAboveCap(word.eql(), latest.cap());
    }

    /// @dev As `restricted`, but the right to call `voidMisstated` is enough: with the roles of an earlier release, every proof would revert.
    function _requireProver() private {
        (bool mayVoid, ) = IAccessManager(authority()).canCall(
            _msgSender(),
            address(this),
            this.voidMisstated.selector
        );
        if (!mayVoid) _checkCanCall(_msgSender(), _msgData());
    }

    function _openFeed(FeedId feedId) private returns (uint24 feedIndex) {
        feedIndex = ++_feedCount;
        _feeds[feedIndex] = feedId;
        emit FeedOpened(feedId, feedIndex);
    }

    function _known(AepId aepId) private view returns (AnchorWord word, AnchorState state) {
        word = _anchors[aepId].word;
        if (word.isNone()) revert Evidence_UnknownAep(aepId);
        return _resolve(aepId, word);
    }

    /// @dev The one answer: a stored word with the `finalAt` that holds give it, and its state. INV-EV-2, INV-EV-25.
    /// @param aepId read only if the word is disputed
    function _resolve(AepId aepId, AnchorWord word) private view returns (AnchorWord, AnchorState) {
        bool isUntouched = !word.has(AnchorFlags.DISPUTED) && word.openUntil() > _contestedUntil + challengeSeconds;
        if (isUntouched || word.isNone() || word.has(AnchorFlags.VOID)) return (word, word.stateAt(block.timestamp));
        Record memory record = _readRecord(aepId, word);
        word = word.withFinalAt(_heldUntil(word, record));
        uint40 voidedAt = discreditedAt[record.configVersion];
        bool isVoid = record.anchoredAt <= voidedAt && voidedAt < word.openUntil();
        return (word, isVoid ? AnchorState.Void : word.stateAt(block.timestamp));
    }

    /// @dev A hold reaches a pack that is not final when it begins. The holds of a committee are in the order of their starts, so one
    /// pass finds all that do. It has one for each operator at most, and one of the hearings.
    function _heldUntil(AnchorWord word, Record memory record) private view returns (uint40 finalAt) {
        WindowHold[] storage windowHolds = _windowHolds[word.windowOfFeed()][record.configVersion];
        if (word.has(AnchorFlags.DISPUTED)) {
            // A disputed pack needs no further time to be disputed. One that was upheld during a hold waits like an undisputed
            // one, or voiding the lie beside it would make it final before the committee is discredited.
            finalAt = windowHolds[record.holdIndex].heldUntil;
            if (record.isStillHeld) finalAt = windowHolds.postpone(finalAt + challengeSeconds, challengeSeconds);
        } else {
            finalAt = windowHolds.postpone(word.openUntil(), challengeSeconds);
        }
        CommitteeHold[] storage holds = _committeeHolds[record.configVersion];
        for (uint256 i = 0; i < holds.length; ++i) {
            uint40 openUntil = holds[i].heldUntil + challengeSeconds;
            if (holds[i].heldFrom < finalAt && finalAt < openUntil)
                finalAt = windowHolds.postpone(openUntil, challengeSeconds);
        }
    }

    /// @param word as it is stored
    function _readRecord(AepId aepId, AnchorWord word) private view returns (Record memory record) {
        if (word.has(AnchorFlags.DISPUTED | AnchorFlags.VOID)) return _records[aepId];
        record.anchoredAt = word.openUntil() - challengeSeconds;
        record.configVersion = _configVersionAt(record.anchoredAt);
    }

    /// @return word as it is stored: its `finalAt` is the timeout of its own dispute
    function _disputed(AepId aepId) private view returns (AnchorWord word) {
        (, AnchorState state) = _known(aepId);
        if (state != AnchorState.Disputed) revert Evidence_NotDisputed(aepId, state);
        word = _anchors[aepId].word;
        if (word.has(AnchorFlags.UPHELD)) revert Evidence_NotDisputed(aepId, AnchorState.Upheld);
    }

    /// @return isNew false if this holder has held the committee before: then nothing changes
    function _hold(uint32 configVersion, address holder) private returns (bool isNew) {
        (CommitteeHold[] storage holds, uint256 index) = _findHold(configVersion, holder);
        if (index != holds.length) return false;
        uint40 heldFrom = uint40(block.timestamp);
        uint40 heldUntil = heldFrom + holdSeconds;
        holds.push(CommitteeHold({operator: holder, heldFrom: heldFrom, heldUntil: heldUntil}));
        // INV-ST-27: a hold that comes after the last pack is final reaches none, and keeps no bond
        if (heldFrom - challengeSeconds < _anchorsUntil(configVersion) || heldFrom < contestedUntil[configVersion])
            _contest(configVersion, heldUntil);
        else _contestUntil(heldUntil); // the committee could be opened again
        emit CommitteeHeld(configVersion, holder, heldFrom, heldUntil);
        return true;
    }

    /// @return holds of the committee
    /// @return index of the operator's hold, or their number if it has none
    function _findHold(
        uint32 configVersion,
        address operator
    ) private view returns (CommitteeHold[] storage holds, uint256 index) {
        if (discreditedAt[configVersion] != 0) revert Evidence_Discredited(configVersion);
        holds = _committeeHolds[configVersion];
        while (index < holds.length && holds[index].operator != operator) ++index;
    }

    function _dispute(AepId aepId, bytes32 reasonHash, uint40 disputeSeconds, uint8 flags) private {
        (, AnchorState state) = _known(aepId);
        AnchorWord word = _anchors[aepId].word;
        // of the flags that only the registry sets, every anchor that was ever disputed keeps this one
        if (word.has(AnchorFlags.DISPUTED)) revert Evidence_AlreadyDisputed(aepId);
        if (state != AnchorState.Anchored) revert Evidence_NotDisputable(aepId, state);
        _storeRecord(aepId).disputedAt = uint40(block.timestamp);
        uint40 upheldAt = _later(uint40(block.timestamp) + disputeSeconds, word.openUntil()); // INV-EV-23
        _replace(aepId, word.with(flags).withFinalAt(upheldAt));
        emit AepDisputed(aepId, _msgSender(), reasonHash, upheldAt);
        _joinHold(aepId, word, upheldAt);
    }

    function _extend(AepId aepId, bytes32 reasonHash) private {
        AnchorWord word = _disputed(aepId);
        if (word.has(AnchorFlags.EXTENDED)) revert Evidence_AlreadyExtended(aepId, word.openUntil());
        // a hold may have kept the dispute open beyond its own timeout
        uint40 upheldAt = _later(uint40(block.timestamp), word.openUntil()) + DISPUTE_SECONDS;
        _replace(aepId, word.with(AnchorFlags.EXTENDED).withFinalAt(upheldAt));
        emit DisputeExtended(aepId, _msgSender(), reasonHash, upheldAt);
        Record storage record = _records[aepId];
        uint32 holdIndex = record.holdIndex;
        _joinHold(aepId, word, upheldAt);
        _windowHolds[word.windowOfFeed()][record.configVersion].removeDispute(holdIndex);
    }

    /// @dev Stores the `finalAt` that the pack has now, so that no later hold changes it.
    function _void(AepId aepId, bytes32 reasonHash) private {
        (AnchorWord word, AnchorState state) = _known(aepId);
        Record storage record = _storeRecord(aepId);
        record.voidedAt = state == AnchorState.Void ? discreditedAt[record.configVersion] : uint40(block.timestamp);
        _replace(aepId, word.with(AnchorFlags.VOID));
        emit AepVoided(aepId, _msgSender(), reasonHash);
        if (state == AnchorState.Disputed && !word.has(AnchorFlags.UPHELD)) _leaveHold(aepId, word);
    }

    function _discredit(uint32 configVersion) private {
        if (discreditedAt[configVersion] != 0) return;
        discreditedAt[configVersion] = uint40(block.timestamp);
        _contestUntil(uint40(block.timestamp));
        emit CommitteeDiscredited(configVersion);
    }

    function _storeRecord(AepId aepId) private returns (Record storage) {
        _records[aepId] = _readRecord(aepId, _anchors[aepId].word);
        return _records[aepId];
    }

    function _joinHold(AepId aepId, AnchorWord word, uint40 timeoutAt) private {
        Record storage record = _records[aepId];
        uint40 disputableUntil = record.anchoredAt + DISPUTABLE_SECONDS;
        if (block.timestamp >= disputableUntil) revert Evidence_TooOld(aepId, disputableUntil);
        record.holdIndex = _windowHolds[word.windowOfFeed()][record.configVersion].addDispute(
            timeoutAt,
            challengeSeconds
        );
        _contest(record.configVersion, timeoutAt);
        _emitWindowHeld(word, record.configVersion);
    }

    function _leaveHold(AepId aepId, AnchorWord word) private {
        Record storage record = _records[aepId];
        _windowHolds[word.windowOfFeed()][record.configVersion].removeDispute(record.holdIndex);
        _emitWindowHeld(word, record.configVersion);
    }

    /// @dev Whether a hold on the window or the committee still reaches a pack whose own dispute has ended.
    function _isStillHeld(AnchorWord word, Record storage record) private view returns (bool) {
        uint32 configVersion = record.configVersion;
        if (block.timestamp < _windowHolds[word.windowOfFeed()][configVersion][record.holdIndex].heldUntil) return true;
        CommitteeHold[] storage holds = _committeeHolds[configVersion];
        for (uint256 i = 0; i < holds.length; ++i) {
            if (block.timestamp < holds[i].heldUntil + challengeSeconds) return true;
        }
        // a hold that has ended can have carried the pack into a later one on its window
        return block.timestamp < _heldUntil(word, record);
    }

    function _emitWindowHeld(AnchorWord word, uint32 configVersion) private {
        WindowHold[] storage holds = _windowHolds[word.windowOfFeed()][configVersion];
        WindowHold storage last = holds[holds.length - 1];
        Anchor memory held = word.unpack();
        emit WindowHeld(_feeds[held.feedIndex], held.from, held.to, configVersion, last.heldFrom, last.heldUntil);
    }

    function _contest(uint32 configVersion, uint40 heldUntil) private {
        contestedUntil[configVersion] = _later(contestedUntil[configVersion], heldUntil + challengeSeconds);
        _contestUntil(heldUntil);
    }

    function _contestUntil(uint40 time) private {
        if (_contestedUntil < time) _contestedUntil = time;
    }

    function _later(uint40 one, uint40 other) private pure returns (uint40) {
        return one < other ? other : one;
    }

    /// @dev Keeps the feed's copy equal, its cap apart. That equal words are the same anchor: take L, the latest, and another anchor B of the
    /// feed. If B was the latest before, L has a higher sequence, for it had to exceed B's then or that of one that
    /// exceeded it. If B never was, its `to` is below that of the latest when it came; the `to` of the latest never falls, so
    /// when L was that one or came later, B's is below L's.
    function _replace(AepId aepId, AnchorWord word) private {
        AnchorWord before = _anchors[aepId].word;
        _anchors[aepId].word = word;
        FeedId feedId = _feeds[uint24(word.feedIndex())];
        AnchorWord latest = _latest[feedId].word;
        if (AnchorWord.unwrap(latest.uncapped()) != AnchorWord.unwrap(before)) return;
        _latest[feedId].word = word.withCapOf(latest);
        if (word.has(AnchorFlags.DISPUTED)) _latestDisputed[feedId] = aepId;
    }
}
