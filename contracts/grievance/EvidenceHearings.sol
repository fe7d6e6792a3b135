// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IAccessManager} from "@openzeppelin/contracts/access/manager/IAccessManager.sol";

import {IEvidenceHolds} from "../evidence/IEvidenceHolds.sol";
import {AepId, Anchor, AnchorState, FeedId, IEvidenceRegistry} from "../evidence/IEvidenceRegistry.sol";
import {IEvidenceBonds} from "../staking/IEvidenceBonds.sol";
import {CommitteeId} from "../staking/IOperatorBonds.sol";
import {AccountId, Accounts} from "./Accounts.sol";
import {GrievanceTerms} from "./GrievanceTerms.sol";
import {IArbiterRegister} from "./IArbiterRegister.sol";
import {Hearing, HearingState, IEvidenceHearings} from "./IEvidenceHearings.sol";
import {IGrievanceDesk} from "./IGrievanceDesk.sol";
import {IGrievanceLedger} from "./IGrievanceLedger.sol";
import {Draw, IGrievancePanels, Seat, SeatState} from "./IGrievancePanels.sol";
import {CaseId, GrievanceSuite, IGrievanceRail} from "./IGrievanceRail.sol";
import {Ruling} from "./Ruling.sol";

/// @title Rulings on disputed evidence: the first by the institutions, later ones by a drawn panel
contract EvidenceHearings is IEvidenceHearings, AccessManaged {
    /// @dev Of evidence that nobody disputed.
    struct Undisputed {
        IEvidenceBonds bonds;
        uint32 retries;
    }

    /// @notice The time to draw the panel, from the opening.
    uint32 public constant DRAW_SECONDS = 2 days;
    uint32 private constant COMMIT_SECONDS = 4 days;
    uint32 private constant REVEAL_SECONDS = 2 days;
    /// @notice The time that a dispute must have left. The last three days are for a ratification, if the panel does not decide.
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

    /// @dev Kept here, because released registries void any number of reports of a window.
    mapping(bytes32 window => bool) private _hasVoided;
    mapping(AepId aepId => Hearing) private _hearings;
    mapping(AepId aepId => Undisputed) private _undisputed;

    constructor(address authority, IGrievanceRail complaints) AccessManaged(authority) {
        GrievanceSuite memory suite = complaints.suite();
        (EVIDENCE, LEDGER, DESK) = (suite.evidence, suite.ledger, suite.desk);
        (REGISTER, PANELS) = (suite.register, suite.panels);
        // panels of the first release lack the function, and draw by blocks
        (bool answers, bytes memory answer) = address(PANELS).staticcall(abi.encodeCall(IGrievancePanels.isTimed, ()));
        TIMED = answers && abi.decode(answer, (bool));
    }

    /// @inheritdoc IEvidenceHearings
    function voidDisputed(AepId aepId, bytes32 reasonHash) external restricted {
        _useFirstRuling(aepId);
        EVIDENCE.rule(aepId, false, reasonHash);
    }

    /// @inheritdoc IEvidenceHearings
    /// @dev INV-GRV-13
    function rule(AepId aepId, bool upheld, bytes32 reasonHash) external restricted {
        HearingState state = _hearings[aepId].state;
        if (state != HearingState.None && state != HearingState.Undecided) revert Hearings_WrongState(aepId, state);
        if (!upheld && state == HearingState.None) _useFirstRuling(aepId);
        EVIDENCE.rule(aepId, upheld, reasonHash);
    }

    /// @inheritdoc IEvidenceHearings
    function extendDispute(AepId aepId, bytes32 reasonHash) external restricted {
        EVIDENCE.extendDispute(aepId, reasonHash);
    }

    /// @inheritdoc IEvidenceHearings
    function open(AepId aepId) external {
        Hearing storage hearing = _hearings[aepId];
        if (hearing.state != HearingState.None) revert Hearings_WrongState(aepId, hearing.state);
        (Anchor memory anchor, AnchorState state) = EVIDENCE.anchorOf(aepId);
        if (state != AnchorState.Disputed) revert Hearings_NotDisputed(aepId);
        if (!_hasVoided[_windowOf(anchor)]) revert Hearings_NotSignedAgain(aepId);
        uint256 neededUntil = block.timestamp + HEARING_SECONDS;
        if (anchor.finalAt < neededUntil) revert Hearings_TooLittleTime(aepId, anchor.finalAt, neededUntil);
        _open(aepId);
    }

    /// @inheritdoc IEvidenceHearings
    /// @dev INV-GRV-20
    function openUndisputed(AepId aepId, IEvidenceBonds bonds) external {
        if (EVIDENCE.stateOf(aepId) != AnchorState.Final) revert Hearings_NotUndisputed(aepId);
        if (!_isLiable(aepId, bonds)) revert Hearings_NotLiable(aepId, address(bonds));
        HearingState state = _hearings[aepId].state;
        // otherwise the liars would open the one hearing, and let it lapse
        if (state == HearingState.Undecided) ++_undisputed[aepId].retries;
        else if (state != HearingState.None) revert Hearings_WrongState(aepId, state);
        _undisputed[aepId].bonds = bonds;
        delete _hearings[aepId];
        uint256 fee = _open(aepId);
        LEDGER.collect(Accounts.appealBond(caseOf(aepId)), _msgSender(), fee);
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
    function isSignedAgain(AepId aepId) external view returns (bool) {
        (Anchor memory anchor, ) = EVIDENCE.anchorOf(aepId);
        return _hasVoided[_windowOf(anchor)];
    }

    /// @inheritdoc IEvidenceHearings
    function feeAssets() external view returns (uint256) {
        return _feeOf(DESK.termsOf(DESK.termsVersion()));
    }

    /// @inheritdoc IEvidenceHearings
    function caseOf(AepId aepId) public view returns (CaseId) {
        uint256 first = uint256(keccak256(abi.encode("Nexus Evidence hearing", address(this), aepId)));
        return CaseId.wrap(first ^ _undisputed[aepId].retries);
    }

    function _open(AepId aepId) private returns (uint256 fee) {
        Hearing storage hearing = _hearings[aepId];
        uint32 version = DESK.termsVersion();
        GrievanceTerms memory terms = DESK.termsOf(version);
        fee = _feeOf(terms);
        (hearing.opener, hearing.openedAt) = (_msgSender(), uint40(block.timestamp));
        (hearing.termsVersion, hearing.state) = (version, HearingState.Drawing);
        hearing.drawBlock = uint64(
            TIMED ? block.timestamp + DRAW_DELAY_SECONDS : block.number + terms.appealDrawBlocks
        );
        emit HearingOpened(aepId, _msgSender(), fee, hearing.drawBlock);
        LEDGER.collect(Accounts.filingBond(caseOf(aepId)), _msgSender(), fee);
    }

    /// @dev Only a contract that the registry believes can be named, and only one announced each committee.
    function _isLiable(AepId aepId, IEvidenceBonds bonds) private view returns (bool) {
        (bool isBelieved, ) = IAccessManager(authority()).canCall(
            address(bonds),
            address(EVIDENCE),
            IEvidenceHolds.markFalse.selector
        );
        if (!isBelieved) return false;
        uint32 configVersion = IEvidenceHolds(address(EVIDENCE)).timeline(aepId).configVersion;
        return
            CommitteeId.unwrap(bonds.committeeOf(configVersion)) != 0 &&
            block.timestamp + HEARING_SECONDS <= bonds.freeAt(configVersion);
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
        if (state == HearingState.FoundFalse) {
            LEDGER.move(Accounts.RESERVE, opener, _feeOf(DESK.termsOf(hearing.termsVersion)) - returned);
        }
        _applyFinding(aepId, caseId, state, opener);
    }

    function _applyFinding(AepId aepId, CaseId caseId, HearingState state, AccountId opener) private {
        IEvidenceBonds bonds = _undisputed[aepId].bonds;
        if (address(bonds) != address(0)) {
            AccountId payee = state == HearingState.FoundTrue ? Accounts.RESERVE : opener;
            LEDGER.move(Accounts.appealBond(caseId), payee, type(uint256).max);
            if (state == HearingState.FoundFalse) bonds.declareFalse(aepId, bytes32(CaseId.unwrap(caseId)));
        } else if (state != HearingState.Undecided && EVIDENCE.stateOf(aepId) == AnchorState.Disputed) {
            // the dispute may have ended meanwhile, by time or by a proof; the arbiters are paid all the same
            EVIDENCE.rule(aepId, state == HearingState.FoundTrue, bytes32(CaseId.unwrap(caseId)));
        }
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
                REGISTER.penalise(seat.arbiter, terms.penaltyAssets, AccountId.unwrap(Accounts.RESERVE));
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

    function _windowOf(Anchor memory anchor) private pure returns (bytes32) {
        return keccak256(abi.encode(anchor.feedIndex, anchor.from, anchor.to));
    }
}
