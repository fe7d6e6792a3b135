// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {RateLimiter} from "@openzeppelin/contracts/utils/RateLimiter.sol";

import {EvidenceGrade, ITermsStore, Terms} from "../capital/ITermsStore.sol";
import {PayoutFormula} from "../capital/PayoutFormula.sol";
import {CoverState, CoverStatus, ICoverPools, PoolState} from "../cover/ICoverPools.sol";
import {ICoverProducts, Product} from "../cover/ICoverProducts.sol";
import {AepId, Anchor} from "../evidence/IEvidenceRegistry.sol";
import {IWindowHistory, Pack} from "../evidence/IWindowHistory.sol";
import {ICompensableCovers, IEvidenceBacking} from "../interfaces/ICompensableCovers.sol";
import {IDisputeBacking} from "../interfaces/IDisputeBacking.sol";
import {ISharedCovers} from "../interfaces/ISharedCovers.sol";
import {CorrectedEvidence} from "./CorrectedEvidence.sol";

/// @title Compensation for the covers of pools
/// @notice Answers for CoverPools, and passes on what bonds pay: to all holders of a cover, or to its pool.
///
/// Anybody can open a pool. Who backs a pool and also buys its covers loses nothing by false evidence, and could still claim a loss: so operators
/// who lied would get their own bonds back. Therefore institutions list the pools whose depositors or holders they know. They can do so only
/// once nobody can add capital, and it counts only for evidence of later days.
/// @dev Holds nothing between calls. `evidence` is abi.encode(Pack[]): all packs of the cover's window. For a product that pays any reading,
/// they are the packs of the false reading's window.
contract PoolCompensation is ICompensableCovers, ISharedCovers, IDisputeBacking, AccessManaged {
    using RateLimiter for RateLimiter.SlidingWindow;
    using SafeERC20 for IERC20;

    /// @dev A brief dispute can last 18 days. The rest is time to take the bonds, after which they back nothing.
    uint48 private constant BACKING_SECONDS = 30 days;
    /// @dev Rewards take at most a fifth of a lost bond.
    uint256 private constant BACKING_PERCENT = 80;

    ICoverPools public immutable pools;
    ICoverProducts public immutable products;
    IWindowHistory public immutable registry;

    /// @notice Returns since when the covers of a pool are compensated, or 0.
    mapping(uint256 poolId => uint256) public listedAt;
    /// @dev Payouts on disputed evidence of all pools, by the contract that holds the bonds.
    RateLimiter.SlidingWindow private _backed;

    event PoolListed(uint256 indexed poolId);

    /// @notice This evidence is about another window or feed than the cover's, or came too late to count for it.
    error Pools_OtherEvidence(uint256 coverId, AepId aepId);
    /// @notice The pool does not exist, or still takes deposits.
    error Pools_NotStarted(uint256 poolId, uint256 startsAt);
    /// @notice The pool was not listed before the end of the window that the false evidence is about.
    error Pools_NotListed(uint256 coverId, uint256 listedAt);
    error Pools_NotThePools(address caller);

    constructor(address authority, ICoverPools pools_) AccessManaged(authority) {
        pools = pools_;
        products = pools_.products();
        registry = products.registry();
    }

    /// @notice Lets bonds compensate the covers of a pool that has started. Restricted.
    function listPool(uint256 poolId) external restricted {
        PoolState memory pool = pools.poolOf(poolId);
        if (address(pool.asset) == address(0) || block.timestamp < pool.startsAt)
            revert Pools_NotStarted(poolId, pool.startsAt);
        if (listedAt[poolId] != 0) return;
        listedAt[poolId] = block.timestamp;
        emit PoolListed(poolId);
        pools.setBook(poolId);
    }

    /// @inheritdoc IDisputeBacking
    /// @dev INV-POOL-10: all pools share one limit, because one lie can reach them all.
    function backDisputed(uint256 poolId, uint40 to, IEvidenceBacking bonds, uint256 assets) external returns (bool) {
        if (msg.sender != address(pools)) revert Pools_NotThePools(msg.sender);
        // an earlier committee can have fewer bonds than the one that `backingAssets` counts
        (, , uint256 activeFrom, ) = registry.configuration(registry.currentConfigVersion());
        if (listedAt[poolId] > to || activeFrom > to) return false;
        _backed.updateSettings(BACKING_SECONDS, SafeCast.toUint208((bonds.backingAssets() * BACKING_PERCENT) / 100));
        return _backed.tryConsume(bytes32(uint256(uint160(address(bonds)))), assets);
    }

    /// @inheritdoc ICompensableCovers
    function dueWithoutFalse(
        uint256 coverId,
        AepId falseAep,
        IEvidenceBacking bonds,
        bytes calldata evidence
    ) external view returns (address holder, IERC20 asset, uint256 dueAssets, uint256 paidAssets) {
        CoverState memory cover = pools.coverOf(coverId);
        if (cover.status == CoverStatus.Open) revert ICoverPools.Pools_NotClosed(coverId);
        Product memory product = products.productOf(cover.offer.productId);
        (holder, asset) = (address(this), _assetOf(coverId));
        paidAssets =
            cover.status == CoverStatus.Refunded ? cover.premiumAssets : _partOf(cover.soldAssets, cover.payoutWad);
        dueAssets = _dueOf(coverId, cover, product, falseAep, bonds, abi.decode(evidence, (Pack[])));
        // what it was paid may rest on another reading inside its window
        if (product.paysAnyReading) dueAssets = Math.max(dueAssets, paidAssets);
    }

    /// @inheritdoc ICompensableCovers
    function refund(uint256 coverId, uint256 assets) external {
        _take(coverId, assets);
        pools.refund(coverId, assets);
    }

    /// @inheritdoc ISharedCovers
    function compensate(uint256 coverId, uint256 assets) external {
        _take(coverId, assets);
        pools.compensate(coverId, assets);
    }

    function _dueOf(
        uint256 coverId,
        CoverState memory cover,
        Product memory product,
        AepId falseAep,
        IEvidenceBacking bonds,
        Pack[] memory packs
    ) private view returns (uint256) {
        // a lie that came after the deadline decided nothing: without evidence, the premium went back. On the registry's running time
        for (uint256 i = 0; i < packs.length; ++i) {
            if (
                AepId.unwrap(packs[i].aepId) == AepId.unwrap(falseAep) &&
                packs[i].listedAt > uint256(cover.offer.to) + product.reportSeconds
            ) revert Pools_OtherEvidence(coverId, falseAep);
        }
        Terms memory terms;
        (terms.feedId, terms.minEql) = (product.feedId, product.minEql);
        terms.evidence = product.acceptsProvisional ? EvidenceGrade.Provisional : EvidenceGrade.Final;
        (terms.from, terms.to) = (cover.offer.from, cover.offer.to);
        if (product.paysAnyReading) {
            (, Anchor memory anchor, ) = registry.evidenceOf(falseAep);
            if (anchor.from < terms.from || anchor.to > terms.to) revert Pools_OtherEvidence(coverId, falseAep);
            (terms.from, terms.to) = (anchor.from, anchor.to);
        }
        // nothing is anchored before its window has ended
        uint256 listed = listedAt[_poolOf(coverId)];
        if (listed == 0 || listed > terms.to) revert Pools_NotListed(coverId, listed);
        // false evidence can be replaced at any time, so there is no deadline
        CorrectedEvidence.Found memory found = CorrectedEvidence.read(
            registry,
            bonds,
            terms,
            type(uint256).max,
            packs,
            falseAep
        );
        if (!found.hasAsked) revert Pools_OtherEvidence(coverId, falseAep);
        ITermsStore store = products.termsStore();
        (uint256 header, uint256[] memory words) = store.formulaOf(product.formulaId);
        return _partOf(cover.soldAssets, PayoutFormula.payoutWad(header, words, found.value));
    }

    function _partOf(uint256 coverAssets, uint256 payoutWad) private pure returns (uint256) {
        return (coverAssets * payoutWad) / 1e18;
    }

    /// @dev The last 16 bits of a cover's id are its place in the pool.
    function _poolOf(uint256 coverId) private pure returns (uint256) {
        return coverId & ~uint256(type(uint16).max);
    }

    function _assetOf(uint256 coverId) private view returns (IERC20) {
        return pools.poolOf(_poolOf(coverId)).asset;
    }

    function _take(uint256 coverId, uint256 assets) private {
        IERC20 asset = _assetOf(coverId);
        asset.safeTransferFrom(msg.sender, address(this), assets);
        asset.forceApprove(address(pools), assets);
    }
}
