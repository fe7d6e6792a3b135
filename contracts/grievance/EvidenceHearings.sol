// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IAccessManager} from "@openzeppelin/contracts/access/manager/IAccessManager.sol";

import {IEvidenceHolds} from "../evidence/IEvidenceHolds.sol";
import {AepId, Anchor, AnchorFlags, AnchorState, FeedId, IEvidenceRegistry} from "../evidence/IEvidenceRegistry.sol";
import {IEvidenceBonds} from "../staking/IEvidenceBonds.sol";
import {Absences} from "./Absences.sol";
import {AccountId, Accounts} from "./Accounts.sol";
import {GrievanceTerms} from "./GrievanceTerms.sol";
import {IArbiterRegister} from "./IArbiterRegister.sol";
import {Finding, FindingState, Hearing, HearingState, IEvidenceHearings} from "./IEvidenceHearings.sol";
import {IGrievanceDesk} from "./IGrievanceDesk.sol";
import {IGrievanceLedger} from "./IGrievanceLedger.sol";
import {Draw, IGrievancePanels, Seat, SeatState} from "./IGrievancePanels.sol";
import {CaseId, GrievanceSuite, IGrievanceRail} from "./IGrievanceRail.sol";
import {Ruling} from "./Ruling.sol";

/// @title Rulings on disputed evidence, and hearings on any pack
contract EvidenceHearings is IEvidenceHearings, AccessManaged {
    /// @dev What the released `Hearing` has no room for.
    // The linter takes an enum for a whole word; it is a byte.
    // solhint-disable-next-line gas-struct-packing
    struct Record {
        // slot 0: 20 + 4 + 4 + 4 bytes
        IEvidenceBonds bonds; // 0 for a committee without bonds
        uint32 configVersion;
        uint32 retries;
        uint32 epoch; // of its committee, when the finding was made
        // slot 1
        FindingState finding;
        uint40 executableAt;
        uint128 spentAssets; // of the fee
    }

    /// @dev The findings that wait against a committee. Together they keep its bonds once.
    struct Waiting {
        IEvidenceBonds bonds;
        uint32 count;
        uint32 epoch; // rises when all are overruled
        bool isHeld;
    }

    /// @notice How long a finding waits before it takes bonds.
    uint32 public constant OVERRULE_SECONDS = 7 days;
    /// @notice The time to draw the panel, from the opening.
    uint32 public constant DRAW_SECONDS = 2 days;
    uint32 private constant COMMIT_SECONDS = 4 days;
    uint32 private constant REVEAL_SECONDS = 2 days;
    /// @notice The time that a dispute must have left for a hearing to decide it. The last three days are for a ratification, if the panel does not decide.
    uint32 public constant HEARING_SECONDS = DRAW_SECONDS + COMMIT_SECONDS + REVEAL_SECONDS + 3 days;
    /// @dev Of draws by time: the clock of a chain may lag, and whoever opens must not know the random number.
    uint256 private constant DRAW_DELAY_SECONDS = 1 hours;
    /// @dev A hearing has one panel.
    uint8 private constant INSTANCE = 1;

    IEvidenceRegistry private immutable EVIDENCE;
    IGrievanceLedger private immutable LEDGER;
    IGrievanceDesk private immutable DESK;
    IArbiterRegister private immutable REGISTER;
    IGrievancePanels private immutable PANELS;
    bool private immutable TIMED;
    /// @dev Earlier registries do not say whose bonds answer for a pack.
    bool private immutable HAS_ANNOUNCERS;

    /// @dev Kept here, because released registries void any number of reports of a window.
    mapping(bytes32 window => bool) private _hasVoided;
    mapping(AepId aepId => Hearing) private _hearings;
    mapping(AepId aepId => Record) private _records;
    mapping(uint32 configVersion => Waiting) private _waiting;

    constructor(address authority, IGrievanceRail complaints) AccessManaged(authority) {
        GrievanceSuite memory suite = complaints.suite();
        (EVIDENCE, LEDGER, DESK) = (suite.evidence, suite.ledger, suite.desk);
        (REGISTER, PANELS) = (suite.register, suite.panels);
        // panels of the first release lack the function, and draw by blocks
        (bool answers, bytes memory answer) = address(PANELS).staticcall(abi.encodeCall(IGrievancePanels.isTimed, ()));
        TIMED = answers && abi.decode(answer, (bool));
        (HAS_ANNOUNCERS, ) = address(EVIDENCE).staticcall(abi.encodeCall(IEvidenceHolds.announcerOf, (0)));
    }

    /// @inheritdoc IEvidenceHearings
    function voidDisputed(AepId aepId, bytes32 reasonHash) external restricted {
        _useFirstRuling(aepId);
        EVIDENCE.rule(aepId, false, reasonHash);
    }

    /// @inheritdoc IEvidenceHearings
    /// @dev INV-GRV-13. A retry does not take the ruling away again, or liars would open one after each lapse.
    function rule(AepId aepId, bool upheld, bytes32 reasonHash) external restricted {
        HearingState state = _hearings[aepId].state;
        if (state == HearingState.None || !isSignedAgain(aepId)) {
            if (!upheld) _useFirstRuling(aepId);
        } else {
            bool hasLapsed = state == HearingState.Undecided || _records[aepId].retries != 0;
            if (!(state == HearingState.FoundTrue ? upheld : hasLapsed)) revert Hearings_WrongState(aepId, state);
        }
        EVIDENCE.rule(aepId, upheld, reasonHash);
    }

    /// @inheritdoc IEvidenceHearings
    function extendDispute(AepId aepId, bytes32 reasonHash) external restricted {
        EVIDENCE.extendDispute(aepId, reasonHash);
    }

    /// @inheritdoc IEvidenceHearings
    /// @dev INV-GRV-21
    function overrule(AepId aepId, bytes32 reasonHash) external restricted {
        uint32 configVersion = _endFinding(aepId, FindingState.Overruled).configVersion;
        emit FindingOverruled(aepId, configVersion, reasonHash);
        _liftHold(configVersion);
        _stopWaiting(configVersion, 1);
    }

    /// @inheritdoc IEvidenceHearings
    function overruleAll(uint32 configVersion, bytes32 reasonHash) external restricted {
        Waiting storage waiting = _waiting[configVersion];
        if (waiting.count == 0) revert Hearings_NoneWaiting(configVersion);
        ++waiting.epoch;
        emit FindingsOverruled(configVersion, reasonHash);
        _liftHold(configVersion);
        _stopWaiting(configVersion, waiting.count);
    }

    /// @inheritdoc IEvidenceHearings
    /// @dev INV-GRV-21. The bonds are kept until the fault is declared.
    function execute(AepId aepId) external {
        Record storage record = _endFinding(aepId, FindingState.Executed);
        if (block.timestamp < record.executableAt) revert Hearings_StillWaiting(aepId, record.executableAt);
        emit FindingExecuted(aepId, record.configVersion);
        uint40 discreditedAt = _holds().discreditedAt(record.configVersion);
        record.bonds.declareFalse(aepId, _reasonOf(aepId));
        if (_holds().discreditedAt(record.configVersion) != discreditedAt) _reimburse(aepId, record.spentAssets);
        _stopWaiting(record.configVersion, 1);
    }

    /// @inheritdoc IEvidenceHearings
    function open(AepId aepId) external {
        _open(aepId, operatorBondsOf(aepId));
    }

    /// @inheritdoc IEvidenceHearings
    function openUndisputed(AepId aepId, IEvidenceBonds bonds) external {
        if (address(bonds) == address(0) || address(bonds) != address(operatorBondsOf(aepId)))
            revert Hearings_NotLiable(aepId, address(bonds));
        _open(aepId, bonds);
    }

    /// @inheritdoc IEvidenceHearings
    function explain(AepId aepId, Ruling ruling, string calldata reasons, bytes32 salt) external {
        Hearing storage hearing = _hearings[aepId];
        if (hearing.state != HearingState.Sitting) revert Hearings_WrongState(aepId, hearing.state);
        CaseId caseId = caseOf(aepId);
        if (!PANELS.areCommitsOver(caseId, INSTANCE)) revert Hearings_TooEarly(aepId);
        if (bytes(reasons).length == 0) revert Hearings_NoReasons();
        hearing.explained |= uint16(1 << _committedSeat(aepId, ruling, keccak256(bytes(reasons)), salt));
        emit ReasonsPublished(aepId, _msgSender(), ruling, reasons);
    }

    /// @inheritdoc IEvidenceHearings
    function advance(AepId aepId) external returns (HearingState) {
        Hearing storage hearing = _hearings[aepId];
        if (hearing.state == HearingState.Drawing) {
            bool isInTime = block.timestamp < hearing.openedAt + DRAW_SECONDS;
            if (isInTime && PANELS.draw(_drawOf(aepId, hearing))) hearing.state = HearingState.Sitting;
            else _close(aepId, hearing);
        } else if (hearing.state == HearingState.Sitting) {
            if (!PANELS.isOver(caseOf(aepId), INSTANCE)) revert Hearings_TooEarly(aepId);
            _close(aepId, hearing);
        } else {
            revert Hearings_WrongState(aepId, hearing.state);
        }
        return hearing.state;
    }

    /// @inheritdoc IEvidenceHearings
    function hearingOf(AepId aepId) external view returns (Hearing memory) {
        return _hearings[aepId];
    }

    /// @inheritdoc IEvidenceHearings
    function feeAssets() public view returns (uint256) {
        return _feeOf(DESK.termsOf(DESK.termsVersion()));
    }

    /// @inheritdoc IEvidenceHearings
    function bondOf(AepId aepId) public view returns (uint256) {
        return _isForPanel(aepId) ? 0 : feeAssets();
    }

    /// @inheritdoc IEvidenceHearings
    function findingOf(AepId aepId) public view returns (Finding memory finding) {
        Record storage record = _records[aepId];
        finding = Finding(record.finding, record.configVersion, record.executableAt);
        if (finding.state == FindingState.Waiting && record.epoch != _waiting[record.configVersion].epoch)
            finding.state = FindingState.Overruled;
    }

    /// @inheritdoc IEvidenceHearings
    /// @dev A committee can also be announced by a key or a Safe. Its bonds are a contract that believes this one, and that the
    /// registry believes.
    function operatorBondsOf(AepId aepId) public view returns (IEvidenceBonds bonds) {
        if (!HAS_ANNOUNCERS) return bonds;
        address announcer = _holds().announcerOf(_holds().timeline(aepId).configVersion);
        if (
            _mayCall(address(this), announcer, IEvidenceBonds.declareFalse.selector) &&
            _mayCall(announcer, address(EVIDENCE), IEvidenceHolds.markFalse.selector)
        ) bonds = IEvidenceBonds(announcer);
    }

    /// @inheritdoc IEvidenceHearings
    function isSignedAgain(AepId aepId) public view returns (bool) {
        (Anchor memory anchor, ) = EVIDENCE.anchorOf(aepId);
        return _hasVoided[_windowOf(anchor)];
    }

    /// @inheritdoc IEvidenceHearings
    function caseOf(AepId aepId) public view returns (CaseId) {
        uint256 first = uint256(keccak256(abi.encode("Nexus Evidence hearing", address(this), aepId)));
        return CaseId.wrap(first ^ _records[aepId].retries);
    }

    function _open(AepId aepId, IEvidenceBonds bonds) private {
        Hearing storage hearing = _hearings[aepId];
        if (hearing.state != HearingState.None) {
            Record storage record = _records[aepId];
            // otherwise liars would use up the one hearing: let it lapse, or slip its finding under an `overruleAll`
            bool isSwept = record.finding != findingOf(aepId).state;
            if (address(bonds) == address(0) || !(hearing.state == HearingState.Undecided || isSwept))
                revert Hearings_WrongState(aepId, hearing.state);
            ++record.retries;
            (record.finding, record.executableAt) = (FindingState.None, 0);
        }
        if (address(bonds) == address(0)) _requireLongDispute(aepId);
        else _keepBonds(aepId, bonds);

        uint32 version = DESK.termsVersion();
        GrievanceTerms memory terms = DESK.termsOf(version);
        (uint256 fee, uint256 bond) = (_feeOf(terms), bondOf(aepId));
        (hearing.opener, hearing.openedAt) = (_msgSender(), uint40(block.timestamp));
        (hearing.termsVersion, hearing.explained, hearing.state) = (version, 0, HearingState.Drawing);
        hearing.drawBlock = uint64(
            TIMED ? block.timestamp + DRAW_DELAY_SECONDS : block.number + terms.appealDrawBlocks
        );
        emit HearingOpened(aepId, _msgSender(), fee, hearing.drawBlock);
        CaseId caseId = caseOf(aepId);
        LEDGER.collect(Accounts.filingBond(caseId), _msgSender(), fee);
        if (bond != 0) LEDGER.collect(Accounts.appealBond(caseId), _msgSender(), bond);
    }

    /// @dev INV-GRV-20
    function _keepBonds(AepId aepId, IEvidenceBonds bonds) private {
        (Anchor memory anchor, ) = EVIDENCE.anchorOf(aepId);
        if (anchor.flags & AnchorFlags.PROVED_FALSE != 0) revert Hearings_ProvedFalse(aepId);
        uint32 configVersion = _holds().timeline(aepId).configVersion;
        if (block.timestamp >= bonds.liableUntil(configVersion)) revert Hearings_NotLiable(aepId, address(bonds));
        (_records[aepId].bonds, _records[aepId].configVersion) = (bonds, configVersion);
        bonds.keepForHearing(configVersion, true);
    }

    /// @dev Without bonds a finding can only end a dispute.
    function _requireLongDispute(AepId aepId) private view {
        (Anchor memory anchor, AnchorState state) = EVIDENCE.anchorOf(aepId);
        if (!_isInDispute(anchor, state)) revert Hearings_NotDisputed(aepId);
        if (!_hasVoided[_windowOf(anchor)]) revert Hearings_NotSignedAgain(aepId);
        uint256 neededUntil = block.timestamp + HEARING_SECONDS;
        if (anchor.finalAt < neededUntil) revert Hearings_TooLittleTime(aepId, anchor.finalAt, neededUntil);
    }

    /// @dev Whether a panel decides the pack's dispute.
    function _isForPanel(AepId aepId) private view returns (bool) {
        (Anchor memory anchor, AnchorState state) = EVIDENCE.anchorOf(aepId);
        return _isInDispute(anchor, state) && _hasVoided[_windowOf(anchor)];
    }

    function _mayCall(address caller, address target, bytes4 selector) private view returns (bool may) {
        (may, ) = IAccessManager(authority()).canCall(caller, target, selector);
    }

    function _holds() private view returns (IEvidenceHolds) {
        return IEvidenceHolds(address(EVIDENCE));
    }

    /// @dev INV-GRV-13
    function _useFirstRuling(AepId aepId) private {
        (Anchor memory anchor, ) = EVIDENCE.anchorOf(aepId);
        bytes32 window = _windowOf(anchor);
        if (_hasVoided[window]) revert Hearings_SignedAgain(aepId);
        _hasVoided[window] = true;
    }

    /// @dev INV-GRV-14. The majority is one of all seats: arbiters who stay away must not make a single vote enough.
    function _close(AepId aepId, Hearing storage hearing) private {
        CaseId caseId = caseOf(aepId);
        Seat[] memory seats = PANELS.seatsOf(caseId, INSTANCE);
        (uint256 falseVotes, uint256 trueVotes) = _countAndPay(caseId, hearing, seats);
        HearingState state = HearingState.Undecided;
        if (2 * falseVotes > seats.length) state = HearingState.FoundFalse;
        else if (2 * trueVotes > seats.length) state = HearingState.FoundTrue;
        hearing.state = state;
        emit HearingClosed(aepId, state, falseVotes, trueVotes);

        AccountId opener = Accounts.person(hearing.opener);
        uint256 returned = LEDGER.move(Accounts.filingBond(caseId), opener, type(uint256).max);
        AccountId payee = state == HearingState.FoundTrue ? Accounts.RESERVE : opener;
        LEDGER.move(Accounts.appealBond(caseId), payee, type(uint256).max);
        _applyOutcome(aepId, state, _feeOf(DESK.termsOf(hearing.termsVersion)) - returned);
    }

    function _applyOutcome(AepId aepId, HearingState state, uint256 spentAssets) private {
        Record storage record = _records[aepId];
        if (address(record.bonds) != address(0)) {
            if (state == HearingState.FoundFalse) return _startWaiting(aepId, record, spentAssets);
            record.bonds.keepForHearing(record.configVersion, false);
        } else if (state == HearingState.FoundFalse) {
            _reimburse(aepId, spentAssets);
        }
        // The dispute may have ended meanwhile. That on a window's first report stays with the institutions: a bribed panel
        // could otherwise make a lie final within hours.
        if (state != HearingState.Undecided && _isForPanel(aepId))
            EVIDENCE.rule(aepId, state == HearingState.FoundTrue, _reasonOf(aepId));
    }

    function _startWaiting(AepId aepId, Record storage record, uint256 spentAssets) private {
        (IEvidenceBonds bonds, uint32 configVersion) = (record.bonds, record.configVersion);
        Waiting storage waiting = _waiting[configVersion];
        (record.finding, record.epoch) = (FindingState.Waiting, waiting.epoch);
        (record.executableAt, record.spentAssets) = (uint40(block.timestamp) + OVERRULE_SECONDS, uint128(spentAssets));
        waiting.bonds = bonds;
        emit FindingMade(aepId, configVersion, record.executableAt);
        if (++waiting.count != 1) bonds.keepForHearing(configVersion, false);
        if (bonds.applyFinding(aepId, _reasonOf(aepId))) waiting.isHeld = true;
    }

    function _endFinding(AepId aepId, FindingState end) private returns (Record storage record) {
        FindingState state = findingOf(aepId).state;
        if (state != FindingState.Waiting) revert Hearings_NotWaiting(aepId, state);
        record = _records[aepId];
        record.finding = end;
    }

    function _stopWaiting(uint32 configVersion, uint32 count) private {
        Waiting storage waiting = _waiting[configVersion];
        waiting.count -= count;
        if (waiting.count == 0) waiting.bonds.keepForHearing(configVersion, false);
    }

    /// @dev The registry has no holds on a discredited committee.
    function _liftHold(uint32 configVersion) private {
        Waiting storage waiting = _waiting[configVersion];
        if (waiting.isHeld && _holds().discreditedAt(configVersion) == 0) waiting.bonds.liftFindingHold(configVersion);
    }

    /// @dev Once for a committee, and not if it is overruled: arbiters would otherwise empty the reserve by their own pay.
    function _reimburse(AepId aepId, uint256 assets) private {
        LEDGER.move(Accounts.RESERVE, Accounts.person(_hearings[aepId].opener), assets);
    }

    function _reasonOf(AepId aepId) private view returns (bytes32) {
        return bytes32(CaseId.unwrap(caseOf(aepId)));
    }

    /// @dev INV-GRV-15. Penalises as a complaint does: whoever neither revealed nor recused.
    function _countAndPay(
        CaseId caseId,
        Hearing storage hearing,
        Seat[] memory seats
    ) private returns (uint256 falseVotes, uint256 trueVotes) {
        GrievanceTerms memory terms = DESK.termsOf(hearing.termsVersion);
        for (uint256 i = 0; i < seats.length; ++i) {
            Seat memory seat = seats[i];
            if (seat.state == SeatState.Seated || seat.state == SeatState.Committed) {
                Absences.penalise(
                    REGISTER,
                    PANELS.panelOf(caseId, INSTANCE),
                    seat,
                    terms.penaltyAssets,
                    Accounts.RESERVE
                );
            } else if (seat.state == SeatState.Revealed && hearing.explained & (1 << i) != 0) {
                if (seat.ruling.isUpheld()) ++falseVotes;
                else ++trueVotes;
                LEDGER.move(Accounts.filingBond(caseId), Accounts.person(seat.arbiter), terms.rewardAssets);
            }
        }
    }

    /// @dev Only arbiters of the panel have a commitment, so the search finds the caller.
    function _committedSeat(
        AepId aepId,
        Ruling ruling,
        bytes32 reasonsHash,
        bytes32 salt
    ) private view returns (uint256 place) {
        (CaseId caseId, address arbiter) = (caseOf(aepId), _msgSender());
        bytes32 commitment = PANELS.commitmentFor(caseId, INSTANCE, arbiter, ruling, reasonsHash, salt);
        if (commitment != PANELS.commitmentOf(caseId, INSTANCE, arbiter)) revert Hearings_NotCommitted(aepId, arbiter);
        Seat[] memory seats = PANELS.seatsOf(caseId, INSTANCE);
        while (seats[place].arbiter != arbiter) ++place;
    }

    /// @dev Conflicts with the opener do not count: by its choice of an opener, a side could keep arbiters off the panel.
    function _drawOf(AepId aepId, Hearing storage hearing) private view returns (Draw memory draw) {
        GrievanceTerms memory terms = DESK.termsOf(hearing.termsVersion);
        (draw.caseId, draw.instance) = (caseOf(aepId), INSTANCE);
        (draw.size, draw.leastLevel) = (terms.appealPanelSize, terms.leastLevel);
        (draw.filedAt, draw.drawBlock) = (hearing.openedAt, hearing.drawBlock);
        (draw.commitSeconds, draw.revealSeconds) = (COMMIT_SECONDS, REVEAL_SECONDS);
        draw.parties[0] = hearing.opener;
        draw.topics = new bytes32[](1);
        (FeedId feedId, , ) = EVIDENCE.evidenceOf(aepId);
        draw.topics[0] = FeedId.unwrap(feedId);
    }

    function _feeOf(GrievanceTerms memory terms) private pure returns (uint256) {
        return uint256(terms.rewardAssets) * terms.appealPanelSize;
    }

    /// @dev A held pack stays `Disputed` after it was upheld.
    function _isInDispute(Anchor memory anchor, AnchorState state) private pure returns (bool) {
        return state == AnchorState.Disputed && anchor.flags & AnchorFlags.UPHELD == 0;
    }

    function _windowOf(Anchor memory anchor) private pure returns (bytes32) {
        return keccak256(abi.encode(anchor.feedIndex, anchor.from, anchor.to));
    }
}
