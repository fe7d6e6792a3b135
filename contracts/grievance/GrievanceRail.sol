// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

import {AepId, AnchorState, IEvidenceRegistry} from "../evidence/IEvidenceRegistry.sol";
import {AccountSignature} from "../safety/AccountSignature.sol";
import {Absences} from "./Absences.sol";
import {AccountId, Accounts} from "./Accounts.sol";
import {GrievanceTerms, GrievanceTermsLib} from "./GrievanceTerms.sol";
import {IArbiterRegister} from "./IArbiterRegister.sol";
import {IGrievanceDesk} from "./IGrievanceDesk.sol";
import {IGrievanceLedger} from "./IGrievanceLedger.sol";
import {IGrievanceOrders} from "./IGrievanceOrders.sol";
import {Draw, IGrievancePanels, Seat, SeatState} from "./IGrievancePanels.sol";
import {
    CaseId,
    Filing,
    Grievance,
    GrievanceState,
    GrievanceSuite,
    IGrievanceRail,
    Outcome,
    RailStatistics,
    Settlement
} from "./IGrievanceRail.sol";
import {IRespondentBonds} from "./IRespondentBonds.sol";
import {Remedies} from "./Remedies.sol";
import {Ruling, RulingLib} from "./Ruling.sol";
import {Topics} from "./Topics.sol";

/// @title Files complaints and resolves them; every state has a deadline
contract GrievanceRail is IGrievanceRail, AccessManaged, EIP712 {
    uint256 internal constant MOST_EXHIBITS = 16;
    /// @dev Of draws by time: clocks of chains may lag, and nobody may act on a panel that is known elsewhere.
    uint256 internal constant DRAW_DELAY_SECONDS = 1 hours;
    /// @inheritdoc IGrievanceRail
    uint256 public constant RESERVE_PERIOD_SECONDS = 30 days;
    /// @dev What the reserve can lose in a period, for each listed arbiter.
    uint256 internal constant RESERVE_REWARDS_PER_ARBITER = 2;
    bytes32 private constant SETTLEMENT_TYPEHASH = keccak256(
        "Settlement(uint256 caseId,uint256 assets,bool apology,bytes32 textHash,uint40 expiresAt)"
    );

    IGrievanceLedger private immutable LEDGER;
    IArbiterRegister private immutable REGISTER;
    IGrievancePanels private immutable PANELS;
    IRespondentBonds private immutable RESPONDENTS;
    IGrievanceOrders private immutable ORDERS;
    IEvidenceRegistry private immutable EVIDENCE;
    IGrievanceDesk private immutable DESK;
    bool private immutable TIMED;

    /// @inheritdoc IGrievanceRail
    uint256 public caseCount;
    mapping(CaseId => Grievance) private _cases;
    mapping(CaseId => mapping(AepId => bool)) private _cited;
    mapping(uint64 railId => RailStatistics) private _statistics;
    /// @dev Of who appealed and is no party.
    mapping(CaseId => uint8) private _appellantExhibits;
    /// @inheritdoc IGrievanceRail
    mapping(uint256 period => uint256) public reserveSpentIn;

    constructor(
        address authority,
        GrievanceSuite memory suite_
    ) AccessManaged(authority) EIP712("Nexus Grievance", "1") {
        (LEDGER, DESK, REGISTER, PANELS) = (suite_.ledger, suite_.desk, suite_.register, suite_.panels);
        (RESPONDENTS, ORDERS, EVIDENCE) = (suite_.respondents, suite_.orders, suite_.evidence);
        TIMED = suite_.panels.isTimed();
    }

    /// @inheritdoc IGrievanceRail
    function startAfter(uint256 lastCaseId) external restricted {
        if (caseCount != 0) revert Grievance_Started(caseCount);
        caseCount = lastCaseId;
        emit CasesStartAfter(lastCaseId);
    }

    /// @inheritdoc IGrievanceRail
    function open(Filing calldata filing) external returns (CaseId caseId) {
        address filer = _msgSender();
        (uint32 version, uint96 bondAssets, bool waived) = DESK.admit(filing, filer);
        GrievanceTerms memory terms = DESK.termsOf(version);

        caseId = CaseId.wrap(++caseCount);
        Grievance storage c = _cases[caseId];
        (c.complainant, c.respondent, c.filer) = (filing.complainant, filing.respondent, filer);
        (c.filedAt, c.deadline) = (uint40(block.timestamp), uint40(block.timestamp) + terms.answerSeconds);
        (c.state, c.instance, c.termsVersion) = (GrievanceState.Answering, 1, version);
        (c.requested, c.claimedAssets) = (filing.remedies, filing.claimedAssets);
        (c.bondAssets, c.waived) = (bondAssets, waived);
        c.drawBlock = _drawAfter(terms.drawBlocks, uint256(terms.answerSeconds) + terms.mediationSeconds);
        (c.railId, c.subjectKind, c.subjectId) = (filing.railId, filing.subjectKind, filing.subjectId);
        ++_statistics[filing.railId].opened;
        _announce(caseId, filing, c);
        RESPONDENTS.reserve(filing.respondent, filing.claimedAssets);
        if (bondAssets != 0) LEDGER.collect(Accounts.filingBond(caseId), filer, bondAssets);
    }

    /// @inheritdoc IGrievanceRail
    function takeOver(CaseId caseId) external {
        Grievance storage c = _openCase(caseId);
        if (_msgSender() != c.complainant) revert Grievance_NotParty(caseId, _msgSender());
        c.takenOver = true;
        emit CaseTakenOver(caseId, c.complainant);
    }

    /// @inheritdoc IGrievanceRail
    function withdraw(CaseId caseId) external {
        Grievance storage c = _openCase(caseId);
        if (!_isComplaining(c, _msgSender())) revert Grievance_NotParty(caseId, _msgSender());
        if (c.state != GrievanceState.Answering && c.state != GrievanceState.Mediating) _refuse(caseId, c);
        // a complainant who knows the panel could otherwise try for another one
        if (_drawAfter(0, 0) >= c.drawBlock) revert Grievance_DrawKnown(caseId, c.drawBlock);
        _close(caseId, c, Outcome.Withdrawn, 0);
    }

    /// @inheritdoc IGrievanceRail
    function answer(CaseId caseId, bytes32 answerHash) external {
        Grievance storage c = _openCase(caseId);
        if (_msgSender() != c.respondent) revert Grievance_NotParty(caseId, _msgSender());
        if (c.state != GrievanceState.Answering) _refuse(caseId, c);
        if (block.timestamp >= c.deadline) revert Grievance_TooLate(caseId, c.deadline);
        if (answerHash == 0) revert Grievance_NoHash();
        c.answered = true;
        emit CaseAnswered(caseId, answerHash);
        _enter(caseId, c, GrievanceState.Mediating, c.deadline + DESK.termsOf(c.termsVersion).mediationSeconds);
    }

    /// @inheritdoc IGrievanceRail
    function citeEvidence(CaseId caseId, AepId aepId) external {
        AnchorState state = EVIDENCE.stateOf(aepId);
        if (state == AnchorState.None || state == AnchorState.Void) revert Grievance_NoEvidence(aepId);
        _exhibit(caseId, AepId.unwrap(aepId), true);
        _cited[caseId][aepId] = true;
    }

    /// @inheritdoc IGrievanceRail
    function commitEvidence(CaseId caseId, bytes32 exhibit) external {
        if (exhibit == 0) revert Grievance_NoHash();
        _exhibit(caseId, exhibit, false);
    }

    /// @inheritdoc IGrievanceRail
    function strikeEvidence(CaseId caseId, AepId aepId) external {
        _openCase(caseId);
        if (!_cited[caseId][aepId]) revert Grievance_NotExhibited(caseId, aepId);
        if (EVIDENCE.stateOf(aepId) != AnchorState.Void) revert Grievance_NotVoid(aepId);
        _cited[caseId][aepId] = false;
        emit ExhibitStruck(caseId, aepId);
    }

    /// @inheritdoc IGrievanceRail
    function settle(
        CaseId caseId,
        Settlement calldata settlement,
        bytes calldata complainantSignature,
        bytes calldata respondentSignature
    ) external {
        Grievance storage c = _openCase(caseId);
        bool drawn = c.state > GrievanceState.Drawing || c.instance != 1;
        if (drawn) _refuse(caseId, c);
        if (block.timestamp >= settlement.expiresAt) revert Grievance_Expired(settlement.expiresAt);
        bytes32 digest = settlementDigest(caseId, settlement);
        _requireSigned(c.complainant, digest, complainantSignature);
        _requireSigned(c.respondent, digest, respondentSignature);

        emit CaseSettled(caseId, settlement.assets, settlement.apology, settlement.textHash);
        _close(caseId, c, Outcome.Settled, settlement.assets);
        if (settlement.apology) {
            ORDERS.issue(caseId, c.complainant, c.respondent, 0, 0, Remedies.APOLOGY);
        }
        AccountId payee = Accounts.person(c.complainant);
        uint256 rest = settlement.assets - RESPONDENTS.slash(c.respondent, AccountId.unwrap(payee), settlement.assets);
        if (rest != 0) LEDGER.collect(payee, c.respondent, rest);
    }

    /// @inheritdoc IGrievanceRail
    function appeal(CaseId caseId) external {
        Grievance storage c = _openCase(caseId);
        address appellant = _msgSender();
        if (c.state != GrievanceState.Appealable) _refuse(caseId, c);
        if (block.timestamp >= c.deadline) revert Grievance_TooLate(caseId, c.deadline);
        uint96 bondAssets = DESK.termsOf(c.termsVersion).appealBondAssets;
        (c.appellant, c.appealBondAssets) = (appellant, bondAssets);
        ++_statistics[c.railId].appealed;
        _convene(caseId, c);
        emit CaseAppealed(caseId, appellant, bondAssets, c.drawBlock);
        LEDGER.collect(Accounts.appealBond(caseId), appellant, bondAssets);
    }

    /// @inheritdoc IGrievanceRail
    /// @dev INV-GRV-1, INV-GRV-7: whatever state a case is in, its deadline leads out of it.
    function advance(CaseId caseId) external returns (GrievanceState) {
        Grievance storage c = _openCase(caseId);
        GrievanceState state = c.state;
        bool over = block.timestamp >= c.deadline;
        if (state == GrievanceState.Drawing && !over) {
            if (PANELS.draw(_drawOf(caseId, c))) {
                uint40 revealBy = PANELS.panelOf(caseId, c.instance).revealBy;
                _enter(caseId, c, GrievanceState.Hearing, revealBy);
            } else {
                _lapse(caseId, c);
            }
        } else if (state == GrievanceState.Hearing && PANELS.isOver(caseId, c.instance)) {
            _rule(caseId, c);
        } else if (!over) {
            revert Grievance_TooEarly(caseId, c.deadline);
        } else if (state == GrievanceState.Answering || state == GrievanceState.Mediating) {
            if (!c.answered) ++_statistics[c.railId].defaulted;
            _enter(caseId, c, GrievanceState.Drawing, _drawBy(c));
        } else if (state == GrievanceState.Drawing) {
            _lapse(caseId, c);
        } else {
            _closeRuled(caseId, c); // Appealable: nobody did
        }
        return c.state;
    }

    /// @inheritdoc IGrievanceRail
    function grievanceOf(CaseId caseId) external view returns (Grievance memory) {
        return _cases[caseId];
    }

    /// @inheritdoc IGrievanceRail
    function statisticsOf(uint64 railId) external view returns (RailStatistics memory) {
        return _statistics[railId];
    }

    /// @inheritdoc IGrievanceRail
    function suite() external view returns (GrievanceSuite memory) {
        return GrievanceSuite(LEDGER, DESK, REGISTER, PANELS, RESPONDENTS, ORDERS, EVIDENCE);
    }

    /// @inheritdoc IGrievanceRail
    function settlementDigest(CaseId caseId, Settlement calldata settlement) public view returns (bytes32) {
        return
            _hashTypedDataV4(
                keccak256(
                    abi.encode(
                        SETTLEMENT_TYPEHASH,
                        caseId,
                        settlement.assets,
                        settlement.apology,
                        settlement.textHash,
                        settlement.expiresAt
                    )
                )
            );
    }

    function _announce(CaseId caseId, Filing calldata filing, Grievance storage c) private {
        emit CaseOpened(
            caseId,
            filing.complainant,
            filing.respondent,
            _msgSender(),
            filing.railId,
            filing.subjectKind,
            filing.subjectId
        );
        emit CaseClaim(caseId, filing.claimHash, filing.claimedAssets, filing.remedies);
        emit CaseFixed(caseId, c.termsVersion, c.bondAssets, c.waived, c.drawBlock, c.deadline);
    }

    /// @dev The exhibits that a sitting panel sees stay as they were when it was drawn.
    function _exhibit(CaseId caseId, bytes32 exhibit, bool aep) private {
        Grievance storage c = _openCase(caseId);
        address by = _msgSender();
        if (c.state == GrievanceState.Hearing) _refuse(caseId, c);
        uint8 count;
        if (by == c.respondent) count = c.respondentExhibits++;
        else if (_isComplaining(c, by)) count = c.complainantExhibits++;
        else if (by == c.appellant) count = _appellantExhibits[caseId]++;
        else revert Grievance_NotParty(caseId, by);
        if (count >= MOST_EXHIBITS) revert Grievance_TooManyExhibits(caseId, MOST_EXHIBITS);
        emit ExhibitFiled(caseId, by, exhibit, aep);
    }

    function _enter(CaseId caseId, Grievance storage c, GrievanceState state, uint40 deadline) private {
        (c.state, c.deadline) = (state, deadline);
        emit CaseAdvanced(caseId, state, c.instance, deadline);
    }

    /// @dev The second panel: by appeal, or because nobody of the first ruled.
    function _convene(CaseId caseId, Grievance storage c) private {
        GrievanceTerms memory terms = DESK.termsOf(c.termsVersion);
        c.instance = 2;
        c.drawBlock = _drawAfter(terms.appealDrawBlocks, 0);
        _enter(caseId, c, GrievanceState.Drawing, uint40(block.timestamp) + terms.drawSeconds);
    }

    /// @dev A panel's time is over.
    function _rule(CaseId caseId, Grievance storage c) private {
        (Ruling ruling, uint8 revealed) = PANELS.resultOf(caseId, c.instance);
        if (c.instance == 1 && revealed == 0) return _convene(caseId, c);
        // nobody can appeal from the second panel, so a minority of it decides nothing
        if (c.instance == 2 && 2 * revealed <= PANELS.panelOf(caseId, 2).size) return _lapse(caseId, c);
        emit PanelRuled(caseId, c.instance, ruling, revealed);
        if (c.instance == 1) {
            (c.ruled, c.ruling) = (true, ruling);
            uint40 appealBy = uint40(block.timestamp) + DESK.termsOf(c.termsVersion).appealSeconds;
            _enter(caseId, c, GrievanceState.Appealable, appealBy);
            return;
        }
        address appellant = c.appellant;
        if (appellant != address(0)) {
            Ruling first = c.ruling;
            bool forComplainant = appellant == c.complainant || appellant == c.filer;
            bool better = forComplainant ? ruling.isAbove(first) : first.isAbove(ruling);
            _returnAppealBond(caseId, c, better);
        }
        (c.ruled, c.ruling) = (true, ruling);
        _closeRuled(caseId, c);
    }

    /// @dev INV-GRV-17: of a ruling that was appealed, only a unanimous award is left. Filer and appellant get their bonds back.
    function _lapse(CaseId caseId, Grievance storage c) private {
        if (c.appellant != address(0)) {
            _returnAppealBond(caseId, c, true);
            c.ruling = PANELS.unanimousAwardOf(caseId);
        }
        _close(caseId, c, Outcome.Unheard, 0);
    }

    function _returnAppealBond(CaseId caseId, Grievance storage c, bool won) private {
        AccountId to = won ? Accounts.person(c.appellant) : Accounts.forfeits(caseId);
        LEDGER.move(Accounts.appealBond(caseId), to, c.appealBondAssets);
    }

    function _closeRuled(CaseId caseId, Grievance storage c) private {
        _close(caseId, c, c.ruling.isUpheld() ? Outcome.Upheld : Outcome.Dismissed, 0);
    }

    /// @dev INV-GRV-2: a case is closed once, and its arbiters are paid here and nowhere else.
    /// @param settledAssets that the respondent pays by a settlement
    function _close(CaseId caseId, Grievance storage c, Outcome outcome, uint256 settledAssets) private {
        (c.state, c.outcome, c.deadline) = (GrievanceState.Closed, outcome, 0);
        if (c.waived) DESK.endWaiver(c.filer);
        bool dismissed = outcome == Outcome.Dismissed;
        AccountId to = dismissed ? Accounts.forfeits(caseId) : Accounts.person(c.filer);
        LEDGER.move(Accounts.filingBond(caseId), to, c.bondAssets);

        uint256 due = (uint256(c.claimedAssets) * c.ruling.quarters()) / RulingLib.FULL;
        bytes32 payee = AccountId.unwrap(Accounts.person(c.complainant));
        uint256 paid = RESPONDENTS.conclude(c.respondent, c.claimedAssets, c.filedAt, payee, due);
        due -= paid;
        if (outcome == Outcome.Unheard) {
            // INV-GRV-17: the award stands as far as the respondent's own bond has paid it.
            due = 0;
            if (paid == 0) (c.ruled, c.ruling) = (false, Ruling.wrap(0));
            else c.outcome = outcome = Outcome.Upheld;
        } else if (outcome == Outcome.Upheld) {
            uint8 remedies = c.ruling.remedies();
            if (due != 0 || remedies != 0) {
                ORDERS.issue(caseId, c.complainant, c.respondent, c.subjectId, uint96(due), remedies);
            }
        }
        _payArbiters(caseId, c, outcome);
        _record(c, outcome, paid + settledAssets);
        emit CaseClosed(caseId, c.railId, outcome, c.ruling, paid + settledAssets, due);
    }

    /// @dev INV-GRV-18: penalties and the reserve pay, all the same, rounded down. What the losing side pays goes to the reserve
    /// afterwards, so the ruling cannot change the pay.
    function _payArbiters(CaseId caseId, Grievance storage c, Outcome outcome) private {
        GrievanceTerms memory terms = DESK.termsOf(c.termsVersion);
        AccountId forfeits = Accounts.forfeits(caseId);
        uint256 fromLosers = LEDGER.balanceOf(forfeits);
        (address[] memory arbiters, uint8 count) = _ruled(caseId, c, terms.penaltyAssets);
        if (count == 0) return;
        uint256 wanted = uint256(terms.rewardAssets) * count;
        uint256 lacking = Math.saturatingSub(wanted, LEDGER.balanceOf(forfeits) - fromLosers);
        uint256 each = (wanted - lacking + _drawReserve(c, forfeits, terms.rewardAssets, lacking)) / count;
        for (uint256 i = 0; i < count; ++i) LEDGER.move(forfeits, Accounts.person(arbiters[i]), each);
        emit ArbitersPaid(caseId, count, each);

        if (fromLosers < lacking && outcome == Outcome.Upheld) {
            fromLosers += RESPONDENTS.slash(c.respondent, AccountId.unwrap(forfeits), lacking - fromLosers);
        }
        uint256 repaid = LEDGER.move(forfeits, Accounts.RESERVE, Math.min(fromLosers, lacking));
        reserveSpentIn[_period()] = Math.saturatingSub(reserveSpentIn[_period()], repaid);
    }

    /// @dev INV-GRV-19
    function _drawReserve(
        Grievance storage c,
        AccountId to,
        uint256 rewardAssets,
        uint256 assets
    ) private returns (uint256 drawn) {
        uint256 cap = RESERVE_REWARDS_PER_ARBITER * rewardAssets * REGISTER.countAt(c.filedAt - 1);
        drawn = LEDGER.move(Accounts.RESERVE, to, Math.min(assets, Math.saturatingSub(cap, reserveSpentIn[_period()])));
        reserveSpentIn[_period()] += drawn;
    }

    /// @dev INV-GRV-9. Who revealed; whoever neither did nor recused in time is penalised.
    function _ruled(
        CaseId caseId,
        Grievance storage c,
        uint96 penaltyAssets
    ) private returns (address[] memory arbiters, uint8 count) {
        arbiters = new address[](2 * GrievanceTermsLib.MOST_PANEL);
        AccountId forfeits = Accounts.forfeits(caseId);
        for (uint8 instance = 1; instance <= c.instance; ++instance) {
            Seat[] memory seats = PANELS.seatsOf(caseId, instance);
            for (uint256 i = 0; i < seats.length; ++i) {
                if (seats[i].state == SeatState.Revealed) arbiters[count++] = seats[i].arbiter;
                else if (seats[i].state != SeatState.Recused) {
                    Absences.penalise(REGISTER, PANELS.panelOf(caseId, instance), seats[i], penaltyAssets, forfeits);
                }
            }
        }
    }

    function _record(Grievance storage c, Outcome outcome, uint256 paidAssets) private {
        RailStatistics storage statistics = _statistics[c.railId];
        if (outcome == Outcome.Withdrawn) ++statistics.withdrawn;
        else if (outcome == Outcome.Settled) ++statistics.settled;
        else if (outcome == Outcome.Dismissed) ++statistics.dismissed;
        else if (outcome == Outcome.Upheld) ++statistics.upheld;
        else ++statistics.unheard;
        statistics.paidAssets += uint128(paidAssets);
        statistics.openSeconds += uint64(block.timestamp - c.filedAt);
    }

    function _requireSigned(address signer, bytes32 digest, bytes calldata signature) private view {
        if (!AccountSignature.isValid(signer, digest, signature)) {
            revert Grievance_WrongSignature(signer);
        }
    }

    /// @dev INV-GRV-4: everything in it was fixed when the case was opened, but an appeal's block and its appellant.
    function _drawOf(CaseId caseId, Grievance storage c) private view returns (Draw memory draw) {
        GrievanceTerms memory terms = DESK.termsOf(c.termsVersion);
        (draw.caseId, draw.instance) = (caseId, c.instance);
        draw.size = c.instance == 1 ? terms.panelSize : terms.appealPanelSize;
        (draw.leastLevel, draw.requested) = (terms.leastLevel, c.requested);
        (draw.filedAt, draw.drawBlock) = (c.filedAt, c.drawBlock);
        (draw.commitSeconds, draw.revealSeconds) = (terms.commitSeconds, terms.revealSeconds);
        draw.parties = [c.complainant, c.filer, c.respondent];
        address appellant = c.appellant;
        bool isNewParty = appellant != address(0) && appellant != c.respondent && appellant != c.complainant;
        draw.topics = new bytes32[](isNewParty ? Topics.APPELLANT + 1 : Topics.APPELLANT);
        if (isNewParty) draw.topics[Topics.APPELLANT] = Topics.account(appellant);
        draw.topics[0] = Topics.account(c.complainant);
        draw.topics[1] = Topics.account(c.filer);
        draw.topics[2] = Topics.account(c.respondent);
        draw.topics[3] = Topics.rail(c.railId);
        draw.topics[4] = c.subjectId;
    }

    /// @return drawBlock what a draw is fixed to now: a block, or a time if the panels are drawn by time
    function _drawAfter(uint256 blocks, uint256 time) private view returns (uint64 drawBlock) {
        return uint64(TIMED ? block.timestamp + time + DRAW_DELAY_SECONDS : block.number + blocks);
    }

    function _period() private view returns (uint256) {
        return block.timestamp / RESERVE_PERIOD_SECONDS;
    }

    function _drawBy(Grievance storage c) private view returns (uint40) {
        GrievanceTerms memory terms = DESK.termsOf(c.termsVersion);
        return c.filedAt + terms.answerSeconds + terms.mediationSeconds + terms.drawSeconds;
    }

    function _openCase(CaseId caseId) private view returns (Grievance storage c) {
        c = _cases[caseId];
        if (c.state == GrievanceState.None) revert Grievance_Unknown(caseId);
        if (c.state == GrievanceState.Closed) revert Grievance_WrongState(caseId, GrievanceState.Closed);
    }

    function _isComplaining(Grievance storage c, address account) private view returns (bool) {
        return account == c.complainant || (account == c.filer && !c.takenOver);
    }

    function _refuse(CaseId caseId, Grievance storage c) private view {
        revert Grievance_WrongState(caseId, c.state);
    }
}
