// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {IERC721} from "@openzeppelin/contracts/token/ERC721/IERC721.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";

import {IPolicyBook, PolicyId} from "../capital/IPolicyBook.sol";
import {IRiskPool} from "../capital/IRiskPool.sol";
import {AepId} from "../evidence/IEvidenceRegistry.sol";
import {Pack} from "../evidence/IWindowHistory.sol";
import {ICommonsInflow, InflowSource} from "../funding/commons/ICommonsInflow.sol";
import {ICompensation, Loss, Pot, PotId} from "./ICompensation.sol";
import {Correction, ICoverLosses} from "./ICoverLosses.sol";

/// @title Slashed bonds go to those whom the false evidence harmed
/// @dev The base of the contract that holds the bonds and knows the offences.
abstract contract Compensation is ICompensation {
    using SafeERC20 for IERC20;
    using SafeCast for uint256;

    /// @dev The losses and assets that remain to be paid. Each payment takes the same part of both, so the last one takes
    /// the last unit. Once divided, covers that get all of their losses leave the sums as they are.
    struct Shares {
        // slot 0
        uint96 coverLosses;
        uint96 coverAssets;
        bool isDivided;
        // slot 1
        uint96 poolLosses;
        uint96 poolAssets;
    }

    IERC20 public immutable asset;
    ICommonsInflow public immutable commons;
    ICoverLosses public immutable losses;

    mapping(PotId => Shares) private _shares;
    mapping(address book => mapping(PolicyId => Loss)) private _losses;

    constructor(IERC20 asset_, ICommonsInflow commons_, ICoverLosses losses_) {
        (asset, commons, losses) = (asset_, commons_, losses_);
    }

    /// @inheritdoc ICompensation
    function reportLoss(
        address book,
        PolicyId policyId,
        Correction[] calldata corrections,
        Pack[][] calldata histories
    ) external {
        (PotId potId, uint8 count) = _potOfAll(corrections);
        (, uint256 closesAt) = _slashed(potId);
        if (block.timestamp >= closesAt) revert Compensation_Closed(potId, closesAt);
        Loss storage loss = _losses[book][policyId];
        bool isFirst = loss.corrections == 0;
        if (!isFirst && (loss.corrections >= count || PotId.unwrap(loss.potId) != PotId.unwrap(potId)))
            revert Compensation_AlreadyReported(book, policyId);
        (uint256 due, uint256 paid) = losses.dueOf(book, policyId, corrections, histories);
        if (due == paid) revert Compensation_NothingLost(book, policyId);
        address pool = IPolicyBook(book).poolOf(policyId);
        if (IPolicyBook(book).assetOf(pool) != address(asset)) revert Compensation_OtherAsset(book, policyId);

        if (!isFirst) _count(loss, 0);
        (loss.potId, loss.corrections, loss.isOfPool) = (potId, count, due < paid);
        _count(loss, due < paid ? paid - due : due - paid);
        // a pool that takes nothing back cannot be compensated
        if (loss.isOfPool) IRiskPool(pool).refund(PolicyId.unwrap(policyId), 0);
        emit LossReported(potId, book, policyId, loss.assets, loss.isOfPool);
    }

    /// @inheritdoc ICompensation
    function divide(PotId potId) external {
        (uint256 assets, uint256 closesAt) = _slashed(potId);
        if (block.timestamp < closesAt) revert Compensation_NotClosed(potId, closesAt);
        Shares storage shares = _shares[potId];
        if (assets == 0 || shares.isDivided) revert Compensation_NothingToDivide(potId);
        uint256 covers = Math.min(assets, shares.coverLosses);
        uint256 pools = Math.min(assets - covers, shares.poolLosses);
        (shares.isDivided, shares.coverAssets, shares.poolAssets) = (true, uint96(covers), uint96(pools));
        uint256 rest = assets - covers - pools;
        emit PotDivided(potId, covers, pools, rest);
        if (rest == 0) return;
        asset.forceApprove(address(commons), rest);
        commons.deposit(asset, rest, InflowSource.Slash, bytes32(uint256(PotId.unwrap(potId))));
    }

    /// @inheritdoc ICompensation
    function compensate(address book, PolicyId policyId) external returns (uint256 assets) {
        Loss storage loss = _losses[book][policyId];
        (uint96 lost, bool isOfPool, PotId potId) = (loss.assets, loss.isOfPool, loss.potId);
        if (lost == 0 || loss.isPaid) revert Compensation_NothingDue(book, policyId);
        loss.isPaid = true;
        Shares storage shares = _shares[potId];
        if (!shares.isDivided) revert Compensation_NotDivided(potId);
        if (isOfPool) {
            (uint96 unpaid, uint96 left) = (shares.poolLosses, shares.poolAssets);
            assets = (uint256(left) * lost) / unpaid;
            (shares.poolLosses, shares.poolAssets) = (unpaid - lost, left - uint96(assets));
            address pool = IPolicyBook(book).poolOf(policyId);
            emit LossCompensated(book, policyId, pool, assets);
            asset.forceApprove(pool, assets);
            IRiskPool(pool).refund(PolicyId.unwrap(policyId), assets);
        } else {
            (uint96 unpaid, uint96 left) = (shares.coverLosses, shares.coverAssets);
            assets = lost;
            if (left != unpaid) {
                assets = (assets * left) / unpaid;
                (shares.coverLosses, shares.coverAssets) = (unpaid - lost, left - uint96(assets));
            }
            address owner = IERC721(book).ownerOf(PolicyId.unwrap(policyId));
            emit LossCompensated(book, policyId, owner, assets);
            asset.safeTransfer(owner, assets);
        }
    }

    /// @inheritdoc ICompensation
    function potOf(PotId potId) external view returns (Pot memory pot) {
        (uint256 assets, uint256 closesAt) = _slashed(potId);
        Shares storage shares = _shares[potId];
        return Pot(assets, uint40(closesAt), shares.isDivided, shares.coverLosses, shares.poolLosses);
    }

    /// @inheritdoc ICompensation
    function lossOf(address book, PolicyId policyId) external view returns (Loss memory) {
        return _losses[book][policyId];
    }

    /// @dev The assets that were slashed for the pot, and until when losses can be reported.
    function _slashed(PotId potId) internal view virtual returns (uint256 assets, uint256 closesAt);

    /// @dev The pot of a proved offence that anchored this evidence; 0 if there is none.
    function _potOf(AepId aepId) internal view virtual returns (PotId);

    function _potOfAll(Correction[] calldata corrections) private view returns (PotId potId, uint8 count) {
        for (uint256 i = 0; i < corrections.length; ++i) {
            AepId aepId = corrections[i].falseAep;
            if (AepId.unwrap(aepId) == 0) continue;
            PotId found = _potOf(aepId);
            if (PotId.unwrap(found) == 0 || (count != 0 && PotId.unwrap(found) != PotId.unwrap(potId)))
                revert Compensation_NoOffence(aepId);
            potId = found;
            ++count;
        }
        if (count == 0) revert Compensation_NoOffence(AepId.wrap(0));
    }

    /// @dev Replaces the assets of a loss, in the sums too.
    function _count(Loss storage loss, uint256 assets) private {
        Shares storage shares = _shares[loss.potId];
        uint256 before = loss.assets;
        loss.assets = assets.toUint96();
        if (loss.isOfPool) shares.poolLosses = (shares.poolLosses - before + assets).toUint96();
        else shares.coverLosses = (shares.coverLosses - before + assets).toUint96();
    }
}
