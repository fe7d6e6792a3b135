// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {GovernorTimelockControlUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/extensions/GovernorTimelockControlUpgradeable.sol";
import {GovernorVotesUpgradeable} from "@openzeppelin/contracts-upgradeable/governance/extensions/GovernorVotesUpgradeable.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";

import {IQuorumRecovery, Recovery, RecoveryState} from "./IQuorumRecovery.sol";
import {IRailTimelock} from "./IRailTimelock.sol";

/// @title The part of the rails' book that recovers quorums
abstract contract QuorumRecovery is IQuorumRecovery {
    using Checkpoints for Checkpoints.Trace208;

    uint40 private constant CONSENT_SECONDS = 60 days;
    uint40 private constant RECOVERY_SECONDS = 90 days;

    struct Roll {
        // slot 0: 4 + 4 bytes, and all that a rail without a recovery reads. Recoveries are numbered from 1.
        uint32 latest;
        uint32 inForce;
        Checkpoints.Trace208 silentVotes;
        Checkpoints.Trace208 minVotes;
    }

    struct Recoveries {
        mapping(address governor => Roll) rolls;
        mapping(bytes32 recoveryId => Recovery) byId;
        mapping(bytes32 recoveryId => mapping(address account => bool)) answered;
    }

    /// @inheritdoc IQuorumRecovery
    function requestRecovery(address governor, string calldata reason) external returns (bytes32 recoveryId) {
        Roll storage roll = _recoveries().rolls[governor];
        recoveryId = _idOf(governor, roll.latest);
        if (_isOpen(recoveryId)) revert Rails_RecoveryOpen(recoveryId);
        uint40 snapshotAt = uint40(block.timestamp) - 1;
        IVotes token = _tokenOf(governor);
        if (token.getPastVotes(msg.sender, snapshotAt) == 0) revert Rails_NoVotes(msg.sender);

        recoveryId = _idOf(governor, ++roll.latest);
        _recoveries().byId[recoveryId] = Recovery({
            governor: governor,
            snapshotAt: snapshotAt,
            deadline: uint40(block.timestamp) + CONSENT_SECONDS,
            state: RecoveryState.Requested,
            silentVotes: SafeCast.toUint208(token.getPastTotalSupply(snapshotAt)),
            presentVotes: 0
        });
        emit RecoveryRequested(governor, recoveryId, msg.sender, reason);
        _answerAll(governor, msg.sender, true);
    }

    /// @inheritdoc IQuorumRecovery
    function confirmPresence(address governor) external {
        bool isOpen = _answerAll(governor, msg.sender, true);
        if (!isOpen && _recoveries().rolls[governor].inForce == 0) revert Rails_NoRecovery(governor);
    }

    /// @inheritdoc IQuorumRecovery
    /// @dev INV-RAIL-14
    function completeRecovery(address governor) external {
        Roll storage roll = _recoveries().rolls[governor];
        bytes32 recoveryId = _idOf(governor, roll.latest);
        Recovery storage recovery = _recoveries().byId[recoveryId];
        if (recovery.state != RecoveryState.Running) revert Rails_NoRecovery(governor);
        if (block.timestamp < recovery.deadline) revert Rails_RecoveryNotReady(recovery.deadline);
        recovery.state = RecoveryState.Completed;
        roll.inForce = roll.latest;
        roll.silentVotes.push(uint48(block.timestamp), recovery.silentVotes);
        roll.minVotes.push(uint48(block.timestamp), recovery.presentVotes);
        emit RecoveryCompleted(governor, recoveryId, recovery.silentVotes);
    }

    /// @inheritdoc IQuorumRecovery
    function noteBallot(address account) external returns (bool isOpen) {
        return _answerAll(msg.sender, account, true);
    }

    /// @inheritdoc IQuorumRecovery
    function noteQuorum() external {
        _cancelRecovery(_idOf(msg.sender, _recoveries().rolls[msg.sender].latest));
    }

    /// @inheritdoc IQuorumRecovery
    function noteDeparture(address governor, address account) external {
        if (msg.sender == address(_tokenOf(governor))) _answerAll(governor, account, false);
    }

    /// @inheritdoc IQuorumRecovery
    /// @dev Other vote tokens do not say whose votes were burnt. The minimum keeps that from lowering the quorum further.
    function quorumBaseAt(address governor, uint256 timestamp, uint256 supply) external view returns (uint256) {
        Roll storage roll = _recoveries().rolls[governor];
        if (roll.inForce == 0) return supply;
        uint48 time = SafeCast.toUint48(timestamp);
        uint256 counted = Math.saturatingSub(supply, roll.silentVotes.upperLookupRecent(time));
        return Math.min(supply, Math.max(counted, roll.minVotes.upperLookupRecent(time)));
    }

    /// @inheritdoc IQuorumRecovery
    function recoveriesOf(address governor) external view returns (bytes32 latestId, bytes32 inForceId) {
        Roll storage roll = _recoveries().rolls[governor];
        return (_idOf(governor, roll.latest), _idOf(governor, roll.inForce));
    }

    /// @inheritdoc IQuorumRecovery
    function recoveryOf(bytes32 recoveryId) external view returns (Recovery memory) {
        return _recoveries().byId[recoveryId];
    }

    /// @inheritdoc IQuorumRecovery
    function hasAnswered(bytes32 recoveryId, address account) external view returns (bool) {
        return _recoveries().answered[recoveryId][account];
    }

    /// @return started false unless this is a recovery of the timelock's rail that waits for consent
    function _startRecovery(address timelock, bytes32 recoveryId) internal returns (bool started) {
        Recovery storage recovery = _recoveries().byId[recoveryId];
        if (recovery.state != RecoveryState.Requested || !_isOpen(recoveryId)) return false;
        if (!_isRecoveryOf(timelock, recovery)) return false;
        (recovery.state, recovery.deadline) = (RecoveryState.Running, uint40(block.timestamp) + RECOVERY_SECONDS);
        emit RecoveryStarted(recovery.governor, recoveryId, recovery.deadline);
        return true;
    }

    /// @dev Does nothing unless this is an open recovery.
    function _cancelRecovery(bytes32 recoveryId) internal {
        if (!_isOpen(recoveryId)) return;
        Recovery storage recovery = _recoveries().byId[recoveryId];
        recovery.state = RecoveryState.Cancelled;
        emit RecoveryCancelled(recovery.governor, recoveryId);
    }

    /// @dev The book declares this storage after its own, whose slots proposals name in their effects.
    function _recoveries() internal view virtual returns (Recoveries storage);

    /// @dev Answers the recovery in force and the open one.
    function _answerAll(address governor, address account, bool isPresent) private returns (bool isOpen) {
        Roll storage roll = _recoveries().rolls[governor];
        if (roll.latest == 0) return false;
        bytes32 recoveryId = _idOf(governor, roll.inForce);
        if (recoveryId != 0 && _answer(recoveryId, account, isPresent)) {
            roll.silentVotes.push(uint48(block.timestamp), _recoveries().byId[recoveryId].silentVotes);
        }
        recoveryId = _idOf(governor, roll.latest);
        isOpen = _isOpen(recoveryId);
        if (isOpen) _answer(recoveryId, account, isPresent);
    }

    function _answer(bytes32 recoveryId, address account, bool isPresent) private returns (bool wasSilent) {
        if (_recoveries().answered[recoveryId][account]) return false;
        Recovery storage recovery = _recoveries().byId[recoveryId];
        uint256 held = _tokenOf(recovery.governor).getPastVotes(account, recovery.snapshotAt);
        uint208 votes = uint208(Math.min(held, recovery.silentVotes));
        if (votes == 0) return false;
        _recoveries().answered[recoveryId][account] = true;
        recovery.silentVotes -= votes;
        if (isPresent) {
            recovery.presentVotes += votes;
            emit PresenceConfirmed(recovery.governor, recoveryId, account);
        }
        return true;
    }

    function _isOpen(bytes32 recoveryId) private view returns (bool) {
        Recovery storage recovery = _recoveries().byId[recoveryId];
        if (recovery.state == RecoveryState.Requested) return block.timestamp < recovery.deadline;
        return recovery.state == RecoveryState.Running;
    }

    /// @dev Both must name each other, since either could be an impostor.
    function _isRecoveryOf(address timelock, Recovery storage recovery) private view returns (bool) {
        address governor = recovery.governor;
        return
            IRailTimelock(timelock).governor() == governor &&
            GovernorTimelockControlUpgradeable(payable(governor)).timelock() == timelock;
    }

    function _tokenOf(address governor) private view returns (IVotes) {
        return GovernorVotesUpgradeable(payable(governor)).token();
    }

    function _idOf(address governor, uint32 number) private pure returns (bytes32) {
        return number == 0 ? bytes32(0) : keccak256(abi.encode("Nexus quorum recovery", governor, number));
    }
}
