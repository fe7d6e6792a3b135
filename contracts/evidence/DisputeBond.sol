// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IAccessManaged} from "@openzeppelin/contracts/access/manager/IAccessManaged.sol";
import {IAccessManager} from "@openzeppelin/contracts/access/manager/IAccessManager.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";

import {IEvidenceBonds} from "../staking/IEvidenceBonds.sol";
import {CommitteeId} from "../staking/IOperatorBonds.sol";
import {IBriefDisputes} from "./IBriefDisputes.sol";
import {IDisputeBond} from "./IDisputeBond.sol";
import {IEvidenceHolds} from "./IEvidenceHolds.sol";
import {AepId, Anchor, AnchorFlags, AnchorState, IEvidenceRegistry} from "./IEvidenceRegistry.sol";
import {IOracleCommittee} from "./IOracleCommittee.sol";

/// @title Disputes that cost something if they are wrong
contract DisputeBond is IDisputeBond {
    using SafeERC20 for IERC20;

    struct Bond {
        address payer;
        bool isSettled;
        uint32 configVersion; // of a dispute: the committee that anchored the evidence, or a later one
    }

    /// @dev A bond pays for the harm of a few days.
    uint256 private constant BONDS_TO_HOLD = 4;

    /// @inheritdoc IDisputeBond
    IEvidenceRegistry public immutable registry;
    /// @inheritdoc IDisputeBond
    IERC20 public immutable asset;
    /// @inheritdoc IDisputeBond
    uint256 public immutable bondAssets;
    /// @inheritdoc IDisputeBond
    uint256 public immutable holdAssets;
    /// @inheritdoc IDisputeBond
    address public immutable beneficiary;
    /// @dev Registries of earlier versions know no brief disputes.
    bool private immutable _hasBriefDisputes;
    /// @dev Nor do they say which committee anchored a pack.
    bool private immutable _hasTimeline;

    mapping(AepId aepId => Bond) private _disputes;
    mapping(AepId aepId => Bond) private _holds;
    mapping(AepId aepId => bool) private _isBrief;
    /// @dev A list, because a network that replaces its bonds contract still has disputes about the earlier committees.
    address[] private _operatorBonds;

    constructor(IEvidenceRegistry registry_, IERC20 asset_, uint256 bondAssets_, address beneficiary_) {
        if (bondAssets_ == 0) revert Disputes_NoBond();
        if (beneficiary_ == address(0)) revert Disputes_NoBeneficiary();
        registry = registry_;
        asset = asset_;
        (bondAssets, holdAssets) = (bondAssets_, BONDS_TO_HOLD * bondAssets_);
        beneficiary = beneficiary_;
        bool hasBriefDisputes;
        try IBriefDisputes(address(registry_)).briefSeconds() returns (uint40) {
            hasBriefDisputes = true;
        } catch {
            hasBriefDisputes = false;
        }
        _hasBriefDisputes = hasBriefDisputes;
        (_hasTimeline, ) = address(registry_).staticcall(abi.encodeCall(IEvidenceHolds.holdSeconds, ()));
    }

    /// @inheritdoc IDisputeBond
    function addOperatorBonds(address bonds) external {
        for (uint256 i = 0; i < _operatorBonds.length; ++i) {
            if (_operatorBonds[i] == bonds) return;
        }
        (bool mayAnnounce, ) = IAccessManager(IAccessManaged(address(registry)).authority()).canCall(
            bonds,
            address(registry),
            IOracleCommittee.announceConfiguration.selector
        );
        // reverts for a holder of the role that could not answer later, and would block `settle`
        if (!mayAnnounce || _isAtFault(IEvidenceBonds(bonds), AepId.wrap(0))) revert Disputes_NotOperatorBonds(bonds);
        _operatorBonds.push(bonds);
        emit OperatorBondsAdded(bonds);
    }

    /// @inheritdoc IDisputeBond
    function dispute(AepId aepId, bytes32 reasonHash) external {
        // the registry knows whether there is anything to dispute, and lets nobody dispute twice
        _disputes[aepId] = Bond(msg.sender, false, _committeeOf(aepId));
        emit DisputeBonded(aepId, msg.sender, bondAssets, reasonHash);
        if (_hasBriefDisputes && !_isOperator(msg.sender)) {
            _isBrief[aepId] = true;
            _briefDisputes().disputeBriefly(aepId, reasonHash);
        } else {
            registry.dispute(aepId, reasonHash);
        }
        _take(bondAssets);
    }

    /// @inheritdoc IDisputeBond
    function hold(AepId aepId, bytes32 reasonHash) external {
        if (!_isBrief[aepId]) revert Disputes_NotBrief(aepId);
        _isBrief[aepId] = false;
        uint256 assets = _isOperator(msg.sender) ? 0 : holdAssets;
        emit DisputeHeld(aepId, msg.sender, assets, reasonHash);
        _briefDisputes().holdDispute(aepId, reasonHash); // reverts if the dispute has ended, or was extended
        if (assets == 0) return;
        _holds[aepId].payer = msg.sender;
        _take(assets);
    }

    /// @inheritdoc IDisputeBond
    function settle(AepId aepId) external {
        _settle(aepId, _disputes[aepId], bondAssets);
    }

    /// @inheritdoc IDisputeBond
    function settleHold(AepId aepId) external {
        _settle(aepId, _holds[aepId], holdAssets);
    }

    /// @inheritdoc IDisputeBond
    function disputerOf(AepId aepId) external view returns (address) {
        return _disputes[aepId].isSettled ? address(0) : _disputes[aepId].payer;
    }

    /// @inheritdoc IDisputeBond
    function disputedBy(AepId aepId) external view returns (address) {
        return _disputes[aepId].payer;
    }

    /// @inheritdoc IDisputeBond
    function isBrief(AepId aepId) external view returns (bool) {
        if (!_isBrief[aepId]) return false;
        (Anchor memory anchor, AnchorState state) = registry.anchorOf(aepId);
        return state == AnchorState.Disputed && anchor.flags & AnchorFlags.UPHELD == 0;
    }

    /// @inheritdoc IDisputeBond
    function operatorBonds() external view returns (address[] memory) {
        return _operatorBonds;
    }

    /// @inheritdoc IDisputeBond
    /// @dev INV-EV-20
    function outcomeOf(AepId aepId) public view returns (bool isReturned, uint256 keptUntil) {
        if (_disputes[aepId].payer == address(0)) revert Disputes_NotBonded(aepId);
        (Anchor memory anchor, AnchorState state) = registry.anchorOf(aepId);
        if (state == AnchorState.Disputed) revert Disputes_Open(aepId);
        // a dispute ends as Void or as Upheld
        if (state == AnchorState.Void) return (true, 0);
        uint32 configVersion = _disputes[aepId].configVersion;
        bool isRuled = anchor.flags & AnchorFlags.UPHELD != 0;
        for (uint256 i = 0; i < _operatorBonds.length; ++i) {
            IEvidenceBonds bonds = IEvidenceBonds(_operatorBonds[i]);
            if (_isAtFault(bonds, aepId)) return (true, 0);
            if (isRuled || CommitteeId.unwrap(bonds.committeeOf(configVersion)) == 0) continue;
            uint256 freeAt = bonds.freeAt(configVersion);
            if (block.timestamp < freeAt) keptUntil = freeAt;
        }
    }

    /// @dev On an earlier registry the committee in force stands in: its bonds are free no sooner.
    function _committeeOf(AepId aepId) private view returns (uint32) {
        if (!_hasTimeline) return registry.currentConfigVersion();
        return IEvidenceHolds(address(registry)).timeline(aepId).configVersion;
    }

    function _isAtFault(IEvidenceBonds bonds, AepId aepId) private view returns (bool) {
        return bonds.isFalse(aepId) || bonds.isCulpable(aepId);
    }

    function _settle(AepId aepId, Bond storage bond, uint256 assets) private {
        address payer = bond.payer;
        if (payer == address(0) || bond.isSettled) revert Disputes_NotBonded(aepId);
        (bool isReturned, uint256 keptUntil) = outcomeOf(aepId);
        if (keptUntil != 0) revert Disputes_Kept(aepId, keptUntil);
        bond.isSettled = true;
        if (isReturned) {
            emit BondReturned(aepId, payer, assets);
            asset.safeTransfer(payer, assets);
        } else {
            emit BondForfeited(aepId, payer, assets);
            asset.safeTransfer(beneficiary, assets);
        }
    }

    function _take(uint256 assets) private {
        uint256 before = asset.balanceOf(address(this));
        asset.safeTransferFrom(msg.sender, address(this), assets);
        uint256 received = asset.balanceOf(address(this)) - before;
        if (received != assets) revert Disputes_BondShort(received, assets);
    }

    function _briefDisputes() private view returns (IBriefDisputes) {
        return IBriefDisputes(address(registry));
    }

    /// @dev An operator has a bond behind its name, and its relayer disputes only what it computes differently.
    function _isOperator(address account) private view returns (bool) {
        (address[] memory operators, , , ) = registry.configuration(registry.currentConfigVersion());
        for (uint256 i = 0; i < operators.length; ++i) {
            if (operators[i] == account) return true;
        }
        return false;
    }
}
