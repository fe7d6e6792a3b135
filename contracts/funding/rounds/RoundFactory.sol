// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IAccessManager} from "@openzeppelin/contracts/access/manager/IAccessManager.sol";
import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";

import {IRailFactory, RailId} from "../../governance/rail/IRailFactory.sol";
import {ICommonsInflow} from "../commons/ICommonsInflow.sol";
import {FORFEITS_TO_FUNDERS, IQuadraticRound, Phase, RoundTerms} from "./IQuadraticRound.sol";
import {IRoundFactory} from "./IRoundFactory.sol";
import {IPostedRounds} from "../posted/IPostedRound.sol";
import {MatchFormula, MatchVariant} from "./MatchFormula.sol";
import {RoundArgs} from "./RoundArgs.sol";

/// @title Opens rounds
contract RoundFactory is IRoundFactory, AccessManaged {
    uint256 internal constant MOST_OTHERS = 7;
    uint256 internal constant MOST_SECONDS = 2 * 365 days;
    bytes32 internal constant NO_PROJECTS = keccak256("No project was accepted");

    /// @inheritdoc IRoundFactory
    address public immutable implementation;
    /// @inheritdoc IRoundFactory
    ICommonsInflow public immutable commons;

    /// @inheritdoc IPostedRounds
    mapping(address round => bool) public isRound;
    /// @inheritdoc IRoundFactory
    uint256 public roundCount;

    modifier known(address round) {
        if (!isRound[round]) revert Rounds_Unknown(round);
        _;
    }

    constructor(address authority, address implementation_, ICommonsInflow commons_) AccessManaged(authority) {
        implementation = implementation_;
        commons = commons_;
    }

    /// @inheritdoc IRoundFactory
    function openRound(RoundTerms calldata terms) external restricted returns (address round) {
        return _open(terms);
    }

    /// @inheritdoc IRoundFactory
    function openRailRound(address rails, uint256 railId, RoundTerms calldata terms) external returns (address round) {
        if (!_isTreasury(_msgSender(), rails, railId)) revert Rounds_NotARail(_msgSender());
        round = _open(terms);
        emit RailRoundOpened(round, _msgSender());
    }

    /// @inheritdoc IRoundFactory
    function cancelRound(address round, bytes32 reasonHash) external restricted known(round) {
        IQuadraticRound(round).cancel(reasonHash);
    }

    /// @inheritdoc IRoundFactory
    function cancelUnstarted(address round) external known(round) {
        IQuadraticRound unstarted = IQuadraticRound(round);
        if (unstarted.phase() == Phase.Application || unstarted.projectCount() != 0) revert Rounds_CanStart(round);
        unstarted.cancel(NO_PROJECTS);
    }

    /// @inheritdoc IRoundFactory
    function reportProgress(
        address round,
        uint32 projectId,
        bytes32 reportHash,
        string calldata uri
    ) external known(round) {
        address recipient = IQuadraticRound(round).projectOf(projectId).recipient;
        if (_msgSender() != recipient) revert IQuadraticRound.Rounds_NotRecipient(recipient, _msgSender());
        emit ProgressReported(round, projectId, reportHash, uri);
    }

    /// @inheritdoc IRoundFactory
    function holdPayouts(
        address round,
        uint32 projectId,
        uint40 until,
        bytes32 reasonHash
    ) external restricted known(round) {
        IQuadraticRound(round).hold(projectId, until, reasonHash);
    }

    /// @inheritdoc IRoundFactory
    function endHold(address round, uint32 projectId, bytes32 reasonHash) external restricted known(round) {
        IQuadraticRound(round).endHold(projectId, reasonHash);
    }

    /// @inheritdoc IRoundFactory
    function termsOf(address round) external view known(round) returns (RoundTerms memory) {
        return RoundArgs.unpack(Clones.fetchCloneArgs(round));
    }

    /// @inheritdoc IRoundFactory
    function forfeitsGoToFunders(address round) external view known(round) returns (bool) {
        return RoundArgs.unpackForfeitsGoToFunders(Clones.fetchCloneArgs(round));
    }

    function _open(RoundTerms calldata terms) private returns (address round) {
        _requireOffered(terms.variant);
        _requireTimes(terms);
        _requireParties(terms);
        _requireTokens(terms);
        _requireMilestones(terms.milestoneBps);
        _requireCap(RoundArgs.capBpsOf(terms));

        round = Clones.cloneWithImmutableArgs(implementation, RoundArgs.pack(terms, commons, address(this)));
        isRound[round] = true;
        ++roundCount;
        emit RoundOpened(
            round,
            terms.reviewer,
            address(terms.asset),
            terms.variant,
            address(terms.gate),
            address(terms.results),
            terms.metadataURI
        );
        _announce(round, terms);
    }

    /// @dev Anybody can deploy a factory of rails, but only the manager's admin can give its function a role.
    function _isTreasury(address account, address rails, uint256 railId) private view returns (bool) {
        IAccessManager manager = IAccessManager(authority());
        if (manager.isTargetClosed(address(this))) return false;
        if (manager.getTargetFunctionRole(rails, IRailFactory.openRail.selector) == 0) return false;
        (, , , address treasury, ) = IRailFactory(rails).railOf(RailId.wrap(railId));
        return account == treasury;
    }

    function _announce(address round, RoundTerms calldata terms) private {
        emit RoundTermsSet(
            round,
            RoundArgs.capBpsOf(terms),
            terms.applyUntil,
            terms.contributeFrom,
            terms.contributeUntil,
            terms.reviewUntil,
            terms.payoutUntil,
            terms.postedParameter,
            terms.milestoneBps
        );
        if (terms.capBps & FORFEITS_TO_FUNDERS != 0) emit ForfeitsGoToFunders(round);
        for (uint256 i = 0; i < terms.others.length; ++i) {
            emit RoundTokenSet(round, uint8(i + 1), address(terms.others[i].token), terms.others[i].unitsWad);
        }
    }

    function _requireOffered(MatchVariant variant) private pure {
        if (
            variant != MatchVariant.Linear &&
            variant != MatchVariant.CapitalConstrained &&
            variant != MatchVariant.Pairwise
        ) revert Rounds_VariantNotOffered(variant);
    }

    function _requireCap(uint256 capBps) private pure {
        if (capBps == 0 || capBps > 1e4) revert Rounds_CapOutOfRange(capBps);
    }

    function _requireTimes(RoundTerms calldata terms) private view {
        _requireOrder(block.timestamp, terms.applyUntil);
        _requireOrder(terms.applyUntil, uint256(terms.contributeFrom) + 1); // may be the same
        _requireOrder(terms.contributeFrom, terms.contributeUntil);
        _requireOrder(terms.contributeUntil, terms.reviewUntil);
        _requireOrder(terms.reviewUntil, terms.payoutUntil);
        uint256 most = block.timestamp + MOST_SECONDS;
        if (terms.payoutUntil > most) revert Rounds_TooLong(terms.payoutUntil, most);
    }

    function _requireParties(RoundTerms calldata terms) private view {
        if (terms.reviewer == address(0)) revert Rounds_NoReviewer();
        _requireCode(address(terms.gate));
        if (MatchFormula.isPosted(terms.variant)) {
            _requireCode(address(terms.results));
            if (terms.postedParameter == 0) revert Rounds_ParameterOutOfRange(0, type(uint128).max);
        } else if (address(terms.results) != address(0) || terms.postedParameter != 0) {
            revert Rounds_NothingPosted();
        }
    }

    function _requireTokens(RoundTerms calldata terms) private view {
        _requireCode(address(terms.asset));
        uint256 others = terms.others.length;
        if (others > MOST_OTHERS) revert Rounds_TooManyTokens(others, MOST_OTHERS);
        for (uint256 i = 0; i < others; ++i) {
            address token = address(terms.others[i].token);
            _requireCode(token);
            if (terms.others[i].unitsWad == 0) revert Rounds_NoRate(token);
            if (token == address(terms.asset)) revert Rounds_TokenTwice(token);
            for (uint256 j = 0; j < i; ++j) {
                if (token == address(terms.others[j].token)) revert Rounds_TokenTwice(token);
            }
        }
    }

    function _requireMilestones(uint16[] calldata milestoneBps) private pure {
        uint256 count = milestoneBps.length;
        if (count == 0 || count > RoundArgs.MOST_MILESTONES) {
            revert Rounds_MilestonesOutOfRange(count, RoundArgs.MOST_MILESTONES);
        }
        uint256 whole;
        for (uint256 i = 0; i < count; ++i) {
            if (milestoneBps[i] == 0) revert Rounds_EmptyMilestone(i);
            whole += milestoneBps[i];
        }
        if (whole != 1e4) revert Rounds_MilestonesNotWhole(whole);
    }

    function _requireOrder(uint256 earlier, uint256 later) private pure {
        if (earlier >= later) revert Rounds_TimesOutOfOrder(earlier, later);
    }

    function _requireCode(address account) private view {
        if (account.code.length == 0) revert Rounds_NoCode(account);
    }
}
