// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {GovernorCountingFractionalUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/extensions/GovernorCountingFractionalUpgradeable.sol";
import {GovernorNoncesKeyedUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/extensions/GovernorNoncesKeyedUpgradeable.sol";
import {GovernorPreventLateQuorumUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/extensions/GovernorPreventLateQuorumUpgradeable.sol";
import {GovernorProposalGuardianUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/extensions/GovernorProposalGuardianUpgradeable.sol";
import {GovernorSettingsUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/extensions/GovernorSettingsUpgradeable.sol";
import {GovernorSuperQuorumUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/extensions/GovernorSuperQuorumUpgradeable.sol";
import {GovernorTimelockControlUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/extensions/GovernorTimelockControlUpgradeable.sol";
import {GovernorVotesQuorumFractionUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/extensions/GovernorVotesQuorumFractionUpgradeable.sol";
import {GovernorVotesSuperQuorumFractionUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/extensions/GovernorVotesSuperQuorumFractionUpgradeable.sol";
import {GovernorVotesUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/extensions/GovernorVotesUpgradeable.sol";
import {GovernorUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/GovernorUpgradeable.sol";
import {TimelockControllerUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/TimelockControllerUpgradeable.sol";
import {NoncesUpgradeable} from "@openzeppelin/contracts-upgradeable/utils/NoncesUpgradeable.sol";
import {IGovernor} from "@openzeppelin/contracts/governance/IGovernor.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {IERC6372} from "@openzeppelin/contracts/interfaces/IERC6372.sol";
import {IERC165} from "@openzeppelin/contracts/utils/introspection/IERC165.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";

import {AccountSignature} from "../../safety/AccountSignature.sol";
import {Extsload} from "./Extsload.sol";
import {IEffectsGuard} from "./IEffectsGuard.sol";
import {IEvidenceGuard} from "./IEvidenceGuard.sol";
import {IProposalThreshold} from "./IProposalThreshold.sol";
import {IQuorumRecovery} from "./IQuorumRecovery.sol";
import {IRailBook} from "./IRailBook.sol";
import {IRailGovernor, VotingTerms} from "./IRailGovernor.sol";
import {IRailMembership} from "./IRailMembership.sol";
import {RailArgs} from "./RailArgs.sol";

/// @title A rail's governor
/// @dev To be cloned with RailArgs as immutable arguments.
contract RailGovernor is
    IRailGovernor,
    IProposalThreshold,
    GovernorSettingsUpgradeable,
    GovernorCountingFractionalUpgradeable,
    GovernorTimelockControlUpgradeable,
    GovernorVotesSuperQuorumFractionUpgradeable,
    GovernorPreventLateQuorumUpgradeable,
    GovernorProposalGuardianUpgradeable,
    GovernorNoncesKeyedUpgradeable,
    Extsload
{
    uint256 private constant EXECUTABLE_SECONDS = 60 days;
    uint256 private constant QUEUEABLE_SECONDS = 60 days;
    uint8 private constant VOTE_TYPE_AGAINST = 0;

    struct Competence {
        // 16 + 16 bytes
        uint128 forVotes;
        uint128 forAndAbstainVotes;
    }

    /// @inheritdoc IRailGovernor
    IRailBook public immutable book;
    /// @inheritdoc IRailGovernor
    IEvidenceGuard public immutable evidenceGuard;
    /// @inheritdoc IRailGovernor
    IEffectsGuard public immutable effectsGuard;

    mapping(uint256 proposalId => Competence) private _competenceCast;

    constructor(IRailBook book_, IEvidenceGuard evidenceGuard_, IEffectsGuard effectsGuard_) {
        book = book_;
        evidenceGuard = evidenceGuard_;
        effectsGuard = effectsGuard_;
        _disableInitializers();
    }

    /// @inheritdoc IRailGovernor
    function initialize(address votes, address timelock_, VotingTerms calldata terms) external initializer {
        __GovernorSettings_init_unchained(terms.votingDelay, terms.votingPeriod, terms.proposalThreshold);
        __GovernorVotes_init_unchained(IVotes(votes));
        __GovernorVotesQuorumFraction_init_unchained(terms.quorumPercent);
        __GovernorVotesSuperQuorumFraction_init_unchained(terms.superQuorumPercent);
        __GovernorTimelockControl_init_unchained(TimelockControllerUpgradeable(payable(timelock_)));
        __GovernorPreventLateQuorum_init_unchained(terms.lateQuorumExtension);
        if (terms.guardian != address(0)) _setProposalGuardian(terms.guardian);
    }

    /// @notice The proposer can cancel until the vote begins, the guardian until the execution, and anyone once a cited
    /// pack is void. The guardian cannot cancel its own replacement.
    /// @inheritdoc IGovernor
    function cancel(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) public override returns (uint256) {
        if (_cites(targets) && evidenceGuard.isAnyVoid(calldatas[0])) {
            return _cancel(targets, values, calldatas, descriptionHash);
        }
        // INV-RAIL-11
        if (
            targets.length == 1 &&
            targets[0] == address(this) &&
            bytes4(calldatas[0]) == this.setProposalGuardian.selector &&
            msg.sender == proposalGuardian()
        ) revert Rails_OwnReplacement(msg.sender);
        return super.cancel(targets, values, calldatas, descriptionHash);
    }

    /// @inheritdoc IRailGovernor
    function withdrawBallot(uint256 nonce) external {
        _useCheckedNonce(msg.sender, nonce);
        emit BallotWithdrawn(msg.sender, nonce);
    }

    /// @dev Through it a later proposal could schedule, execute or cancel in the timelock what this contract keeps back.
    /// @inheritdoc GovernorUpgradeable
    function relay(address target, uint256 value, bytes calldata data) public payable override {
        if (target == _executor()) revert Rails_NotRelayable(target);
        super.relay(target, value, data);
    }

    /// @inheritdoc GovernorTimelockControlUpgradeable
    function updateTimelock(TimelockControllerUpgradeable) public pure override {
        revert Rails_TimelockIsFixed();
    }

    /// @inheritdoc IRailGovernor
    function membership() public view returns (address) {
        return RailArgs.membership();
    }

    /// @inheritdoc IRailGovernor
    function treasury() external view returns (address) {
        return RailArgs.treasury();
    }

    /// @inheritdoc IRailGovernor
    function competenceVotes(address account, uint256 timestamp) public view returns (uint256) {
        uint256 votes = book.competenceAt(_executor(), account, timestamp);
        return votes != 0 && IRailMembership(membership()).wasMember(account, timestamp) ? votes : 0;
    }

    /// @inheritdoc IRailGovernor
    function competenceCast(uint256 proposalId) external view returns (uint256 forVotes, uint256 forAndAbstainVotes) {
        Competence memory cast = _competenceCast[proposalId];
        return (cast.forVotes, cast.forAndAbstainVotes);
    }

    /// @inheritdoc IProposalThreshold
    function configuredProposalThreshold() public view returns (uint256) {
        return GovernorSettingsUpgradeable.proposalThreshold();
    }

    /// @inheritdoc IGovernor
    function name() public view override returns (string memory) {
        return RailArgs.name();
    }

    /// @dev The factory lets in only vote tokens whose clock it is.
    function clock() public view override(GovernorUpgradeable, GovernorVotesUpgradeable) returns (uint48) {
        return uint48(block.timestamp);
    }

    // solhint-disable-next-line func-name-mixedcase
    function CLOCK_MODE() public pure override(GovernorUpgradeable, GovernorVotesUpgradeable) returns (string memory) {
        return "mode=timestamp";
    }

    /// @inheritdoc IGovernor
    function state(
        uint256 proposalId
    )
        public
        view
        override(GovernorUpgradeable, GovernorTimelockControlUpgradeable, GovernorVotesSuperQuorumFractionUpgradeable)
        returns (ProposalState current)
    {
        current = super.state(proposalId);
        if (current == ProposalState.Succeeded) {
            uint256 deadline = proposalDeadline(proposalId);
            if (block.timestamp >= deadline + QUEUEABLE_SECONDS) return ProposalState.Expired;
            if (deadline < block.timestamp) return current;
            // early, by super quorum: which competence does not help to reach
            (, uint256 forVotes, ) = proposalVotes(proposalId);
            if (forVotes - _competenceCast[proposalId].forVotes < superQuorum(proposalSnapshot(proposalId))) {
                return ProposalState.Active;
            }
        } else if (current == ProposalState.Queued && block.timestamp >= proposalEta(proposalId) + EXECUTABLE_SECONDS) {
            return ProposalState.Expired;
        }
    }

    /// @notice A fraction of all votes, without those that a recovery has dropped (IQuorumRecovery), and at least one.
    function quorum(
        uint256 timepoint
    ) public view override(GovernorUpgradeable, GovernorVotesQuorumFractionUpgradeable) returns (uint256) {
        return _quorumOf(_quorumBase(timepoint, token().getPastTotalSupply(timepoint)), quorumNumerator(timepoint));
    }

    /// @dev Credentials count for the result only: IRailGovernor.
    /// @inheritdoc IGovernor
    // solhint-disable-next-line func-name-mixedcase
    function COUNTING_MODE()
        public
        pure
        override(IGovernor, GovernorCountingFractionalUpgradeable)
        returns (string memory)
    {
        return "support=bravo,fractional&quorum=for,abstain&params=fractional&superquorum=for&competence=support";
    }

    /// @inheritdoc IERC165
    function supportsInterface(bytes4 interfaceId) public view override returns (bool) {
        return
            interfaceId == type(IRailGovernor).interfaceId ||
            interfaceId == type(IProposalThreshold).interfaceId ||
            interfaceId == type(IERC6372).interfaceId ||
            super.supportsInterface(interfaceId);
    }

    /// @inheritdoc GovernorPreventLateQuorumUpgradeable
    function proposalDeadline(
        uint256 proposalId
    ) public view override(GovernorUpgradeable, GovernorPreventLateQuorumUpgradeable) returns (uint256) {
        return super.proposalDeadline(proposalId);
    }

    function proposalVotes(
        uint256 proposalId
    )
        public
        view
        override(GovernorCountingFractionalUpgradeable, GovernorSuperQuorumUpgradeable)
        returns (uint256 againstVotes, uint256 forVotes, uint256 abstainVotes)
    {
        return super.proposalVotes(proposalId);
    }

    /// @notice Returns the votes that a proposer needs: the configured threshold, or the quorum if that is lower.
    /// @dev INV-RAIL-16. The quorum is that of the second in which `propose` counts the proposer's votes.
    function proposalThreshold()
        public
        view
        override(GovernorUpgradeable, GovernorSettingsUpgradeable)
        returns (uint256)
    {
        uint256 configured = configuredProposalThreshold();
        return configured == 0 ? 0 : Math.min(configured, quorum(block.timestamp - 1));
    }

    /// @inheritdoc GovernorTimelockControlUpgradeable
    function proposalNeedsQueuing(
        uint256
    ) public pure override(GovernorUpgradeable, GovernorTimelockControlUpgradeable) returns (bool) {
        return true;
    }

    function _propose(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        string memory description,
        address proposer
    ) internal override returns (uint256 proposalId) {
        proposalId = super._propose(targets, values, calldatas, description, proposer);
        uint256 last = targets.length - 1;
        for (uint256 i = 0; i <= last; ++i) {
            if (targets[i] == address(evidenceGuard) && i != 0) revert Rails_CitationNotFirst(i);
            if (targets[i] == address(effectsGuard) && i != last) revert Rails_EffectsNotLast(i);
        }
        if (_cites(targets)) emit ProposalCites(proposalId, evidenceGuard.requireCitable(calldatas[0]));
        if (targets[last] == address(effectsGuard)) {
            emit ProposalDeclaresEffects(proposalId, effectsGuard.declaredHash(calldatas[last]));
        }
    }

    function _queueOperations(
        uint256 proposalId,
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) internal override(GovernorUpgradeable, GovernorTimelockControlUpgradeable) returns (uint48) {
        return super._queueOperations(proposalId, targets, values, calldatas, descriptionHash);
    }

    function _executeOperations(
        uint256 proposalId,
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) internal override(GovernorUpgradeable, GovernorTimelockControlUpgradeable) {
        super._executeOperations(proposalId, targets, values, calldatas, descriptionHash);
    }

    function _cancel(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) internal override(GovernorUpgradeable, GovernorTimelockControlUpgradeable) returns (uint256) {
        return super._cancel(targets, values, calldatas, descriptionHash);
    }

    /// @dev Replaces OpenZeppelin's, which reads the super quorum, the competence and the quorum more often than needed.
    /// INV-RAIL-14: each ballot answers a recovery, and a quorum cancels it.
    function _castVote(
        uint256 proposalId,
        address account,
        uint8 support,
        string memory reason,
        bytes memory params
    ) internal override returns (uint256 weight) {
        _requireOpenTo(proposalId, support, params);
        // A vote extends the deadline only if it reaches the quorum in the last stretch. A reached quorum is never lost.
        bool mayExtend =
            block.timestamp + lateQuorumVoteExtension() > proposalDeadline(proposalId) && !_quorumReached(proposalId);
        weight = _countWithCompetence(proposalId, account, support, params);
        if (params.length == 0) emit VoteCast(account, proposalId, support, weight, reason);
        else emit VoteCastWithParams(account, proposalId, support, weight, reason, params);
        if (mayExtend) _tallyUpdated(proposalId);
        IQuorumRecovery recovery = IQuorumRecovery(address(book));
        if (recovery.noteBallot(account) && _quorumReached(proposalId)) recovery.noteQuorum();
    }

    /// @dev INV-RAIL-15. Only votes against could undo what the super quorum has passed, so only they pay for reading it.
    /// Other votes are taken until the deadline, or until the proposal is queued.
    function _requireOpenTo(uint256 proposalId, uint8 support, bytes memory params) private view {
        // The parameters of a split vote begin with its part against. Other votes have none.
        bool isOpen =
            support == VOTE_TYPE_AGAINST || (params.length != 0 && bytes16(params) != 0)
                ? state(proposalId) == ProposalState.Active
                : GovernorUpgradeable.state(proposalId) == ProposalState.Active && proposalEta(proposalId) == 0;
        if (!isOpen) {
            bytes32 expected = _encodeStateBitmap(ProposalState.Active);
            revert GovernorUnexpectedProposalState(proposalId, state(proposalId), expected);
        }
    }

    /// @dev Remembers which part of a vote came from competence. A vote that is split has it in every part, in proportion and
    /// rounded up: so the part that counts for quorums is never more than the votes that were held.
    function _countWithCompetence(
        uint256 proposalId,
        address account,
        uint8 support,
        bytes memory params
    ) private returns (uint256) {
        uint256 snapshot = proposalSnapshot(proposalId);
        uint256 bonus = competenceVotes(account, snapshot);
        uint256 totalWeight = token().getPastVotes(account, snapshot) + bonus;
        if (bonus == 0) return _countVote(proposalId, account, support, totalWeight, params);
        (, uint256 forBefore, uint256 abstainBefore) = proposalVotes(proposalId);
        uint256 used = _countVote(proposalId, account, support, totalWeight, params);
        (, uint256 forAfter, uint256 abstainAfter) = proposalVotes(proposalId);
        uint256 forPart = Math.ceilDiv((forAfter - forBefore) * bonus, totalWeight);
        _addCompetence(proposalId, forPart, Math.ceilDiv((abstainAfter - abstainBefore) * bonus, totalWeight));
        return used;
    }

    function _addCompetence(uint256 proposalId, uint256 forPart, uint256 abstainPart) private {
        Competence storage cast = _competenceCast[proposalId];
        cast.forVotes += SafeCast.toUint128(forPart);
        cast.forAndAbstainVotes += SafeCast.toUint128(forPart + abstainPart);
    }

    function _tallyUpdated(
        uint256 proposalId
    ) internal override(GovernorUpgradeable, GovernorPreventLateQuorumUpgradeable) {
        super._tallyUpdated(proposalId);
    }

    function _setVotingDelay(uint48 newVotingDelay) internal override {
        _requireWithin(newVotingDelay, 1 hours, 30 days);
        super._setVotingDelay(newVotingDelay);
    }

    function _setVotingPeriod(uint32 newVotingPeriod) internal override {
        _requireWithin(newVotingPeriod, 1 days, 60 days);
        super._setVotingPeriod(newVotingPeriod);
    }

    /// @dev With none, one vote would decide for all.
    function _updateQuorumNumerator(uint256 newQuorumNumerator) internal override {
        if (newQuorumNumerator == 0) revert Rails_NoQuorum();
        super._updateQuorumNumerator(newQuorumNumerator);
    }

    function _useCheckedNonce(
        address owner,
        uint256 nonce
    ) internal override(NoncesUpgradeable, GovernorNoncesKeyedUpgradeable) {
        super._useCheckedNonce(owner, nonce);
    }

    function _validateVoteSig(
        uint256 proposalId,
        uint8 support,
        address voter,
        bytes memory signature
    ) internal override(GovernorUpgradeable, GovernorNoncesKeyedUpgradeable) returns (bool) {
        bytes memory head = abi.encode(BALLOT_TYPEHASH, proposalId, support, voter);
        return _isBallotOf(voter, uint192(proposalId), head, "", signature);
    }

    function _validateExtendedVoteSig(
        uint256 proposalId,
        uint8 support,
        address voter,
        string memory reason,
        bytes memory params,
        bytes memory signature
    ) internal override(GovernorUpgradeable, GovernorNoncesKeyedUpgradeable) returns (bool) {
        bytes memory head = abi.encode(EXTENDED_BALLOT_TYPEHASH, proposalId, support, voter);
        bytes memory tail = abi.encode(keccak256(bytes(reason)), keccak256(params));
        return _isBallotOf(voter, uint192(proposalId), head, tail, signature);
    }

    /// @dev As OpenZeppelin's, but that accounts with code by delegation sign with their key: with the proposal's own nonce, or the
    /// account's.
    /// @param head what the ballot's struct has before its nonce
    /// @param tail and after it
    function _isBallotOf(
        address voter,
        uint192 key,
        bytes memory head,
        bytes memory tail,
        bytes memory signature
    ) private returns (bool) {
        if (_isSigned(voter, head, nonces(voter, key), tail, signature)) {
            _useNonce(voter, key);
            return true;
        }
        return _isSigned(voter, head, _useNonce(voter), tail, signature);
    }

    function _isSigned(
        address voter,
        bytes memory head,
        uint256 nonce,
        bytes memory tail,
        bytes memory signature
    ) private view returns (bool) {
        bytes32 structHash = keccak256(bytes.concat(head, bytes32(nonce), tail));
        return AccountSignature.isValid(voter, _hashTypedDataV4(structHash), signature);
    }

    /// @dev INV-RAIL-6
    function _getVotes(
        address account,
        uint256 timepoint,
        bytes memory params
    ) internal view override(GovernorUpgradeable, GovernorVotesUpgradeable) returns (uint256) {
        return super._getVotes(account, timepoint, params) + competenceVotes(account, timepoint);
    }

    function _quorumReached(
        uint256 proposalId
    ) internal view override(GovernorUpgradeable, GovernorCountingFractionalUpgradeable) returns (bool) {
        (, uint256 forVotes, uint256 abstainVotes) = proposalVotes(proposalId);
        uint256 held = forVotes + abstainVotes - _competenceCast[proposalId].forAndAbstainVotes;
        uint256 snapshot = proposalSnapshot(proposalId);
        (uint256 supply, uint256 numerator) = (token().getPastTotalSupply(snapshot), quorumNumerator(snapshot));
        // A recovery only lowers the quorum, so most proposals need not pay for asking the book.
        return held >= _quorumOf(supply, numerator) || held >= _quorumOf(_quorumBase(snapshot, supply), numerator);
    }

    function _executor()
        internal
        view
        override(GovernorUpgradeable, GovernorTimelockControlUpgradeable)
        returns (address)
    {
        return super._executor();
    }

    /// @dev INV-RAIL-15. Without a guardian, OpenZeppelin's extension would let a proposer cancel until the execution.
    function _validateCancel(
        uint256 proposalId,
        address caller
    ) internal view override(GovernorUpgradeable, GovernorProposalGuardianUpgradeable) returns (bool) {
        return caller == proposalGuardian() || GovernorUpgradeable._validateCancel(proposalId, caller);
    }

    /// @dev A name in the clone's code instead of a copy in storage.
    function _EIP712Name() internal view override returns (string memory) {
        return name();
    }

    function _EIP712Version() internal view override returns (string memory) {
        return version();
    }

    function _quorumBase(uint256 timepoint, uint256 supply) private view returns (uint256) {
        return IQuorumRecovery(address(book)).quorumBaseAt(address(this), timepoint, supply);
    }

    /// @dev Rounded down, as OpenZeppelin's, but never to zero. A quorum of zero would be reached before any vote, so a
    /// late vote would not extend the deadline, and as a threshold it would let in accounts without votes.
    function _quorumOf(uint256 votes, uint256 numerator) private view returns (uint256) {
        return Math.max(Math.mulDiv(votes, numerator, quorumDenominator()), 1);
    }

    function _cites(address[] memory targets) private view returns (bool) {
        return targets.length != 0 && targets[0] == address(evidenceGuard);
    }

    function _requireWithin(uint256 time, uint256 least, uint256 most) private pure {
        if (time < least || time > most) revert Rails_TimeOutOfRange(time, least, most);
    }
}
