// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IAccessManaged} from "@openzeppelin/contracts/access/manager/IAccessManaged.sol";
import {IAccessManager} from "@openzeppelin/contracts/access/manager/IAccessManager.sol";
import {ERC1155} from "@openzeppelin/contracts/token/ERC1155/ERC1155.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Permit.sol";
import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Base64} from "@openzeppelin/contracts/utils/Base64.sol";
import {Multicall} from "@openzeppelin/contracts/utils/Multicall.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Strings} from "@openzeppelin/contracts/utils/Strings.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";

import {IOracleCommittee} from "../evidence/IOracleCommittee.sol";
import {Pack} from "../evidence/IWindowHistory.sol";
import {IEvidenceBacking} from "../interfaces/ICompensableCovers.sol";
import {IDisputeBacking} from "../interfaces/IDisputeBacking.sol";
import {ISharedCovers} from "../interfaces/ISharedCovers.sol";
import {CoverState, CoverStatus, ICoverPools, Offer, PoolState, PoolTerms} from "./ICoverPools.sol";
import {Answer, ICoverProducts, ProductId} from "./ICoverProducts.sol";
import {PoolShares} from "./PoolShares.sol";

/// @title Pools of capital, and the covers that they sell
/// @dev A purchase moves the sum insured out of the pool's free assets; closing the cover moves back what it did not pay. The premium
/// stays with the cover until then. So the free assets only grow once nothing is sold any more, and what was given to a depositor is
/// never needed again.
contract CoverPools is ICoverPools, ERC1155, Multicall, ReentrancyGuardTransient {
    using SafeCast for uint256;
    using SafeERC20 for IERC20;

    struct Pool {
        // slot 0: the only one that a purchase writes
        uint128 freeAssets;
        uint40 startsAt;
        uint40 endsAt;
        bool isManagerSeller;
        uint8 seniorPerJunior;
        uint16 juniorPremiumPercent;
        uint16 maxBondPercent; // 0: no limit, and nobody reads slot 5
        // slot 1
        uint96 juniorAssets;
        uint96 seniorAssets;
        uint40 pausedSeconds; // of the registry, when the pool was opened
        // slots 2 to 6
        IERC20 asset;
        address manager;
        uint128 earnedAssets;
        uint128 refundedAssets;
        IEvidenceBacking bonds;
        IDisputeBacking book; // set once the pool is listed, if it names bonds
    }

    struct Cover {
        // slot 0
        uint40 from;
        uint40 to;
        uint32 waitingSeconds;
        uint24 premiumPpm;
        uint16 cancelFeeBps;
        uint16 maxBps;
        uint64 payoutWad;
        bool hasReading;
        bool isCompensated; // so that nobody else reads slot 3
        CoverStatus status;
        // slot 1: the only one that a purchase writes
        uint96 soldAssets;
        uint96 premiumAssets;
        // slots 2 and 3
        ProductId productId;
        uint128 compensationAssets;
    }

    uint256 private constant JUNIOR = 0;
    uint256 private constant SENIOR = 1;
    uint256 private constant FIRST_COVER = 2;
    uint256 private constant INDEX_MASK = type(uint16).max;
    uint256 private constant ONE_BPS = 10_000;

    /// @inheritdoc ICoverPools
    ICoverProducts public immutable products;

    mapping(uint256 poolId => Pool) private _pools;
    mapping(uint256 coverId => Cover) private _covers;
    /// @dev The amount per unit when the account was last credited, in parts of PoolShares.ONE.
    mapping(uint256 id => mapping(address account => uint256)) private _creditedPerUnit;
    /// @dev Credited when units moved, and not collected.
    mapping(uint256 id => mapping(address account => uint256)) private _credits;
    /// @dev One more than the sums insured of all open covers, so that no buyer pays for an empty slot.
    mapping(IERC20 asset => uint256) private _insuredPlusOne;

    constructor(ICoverProducts products_) ERC1155("") {
        products = products_;
    }

    // ———————————————————————————————————————— opening ————————————————————————————————————————

    /// @inheritdoc ICoverPools
    function open(PoolTerms calldata terms) external returns (uint256 poolId) {
        return _open(terms, abi.encode(terms));
    }

    /// @inheritdoc ICoverPools
    function openWithin(
        PoolTerms calldata terms,
        IEvidenceBacking bonds,
        uint16 maxBondPercent
    ) external returns (uint256 poolId) {
        if (maxBondPercent == 0) revert Pools_NoLimit();
        // a contract of the opener could say whenever it likes how much can be sold
        address registry = address(products.registry());
        (bool isBehindEvidence, ) = IAccessManager(IAccessManaged(registry).authority()).canCall(
            address(bonds),
            registry,
            IOracleCommittee.announceConfiguration.selector
        );
        if (!isBehindEvidence || address(bonds.asset()) != address(terms.asset))
            revert Pools_OtherBonds(address(bonds));
        poolId = _open(terms, abi.encode(terms, bonds, maxBondPercent));
        (_pools[poolId].bonds, _pools[poolId].maxBondPercent) = (bonds, maxBondPercent);
    }

    /// @inheritdoc ICoverPools
    function end(uint256 poolId) external {
        Pool storage pool = _pools[poolId];
        if (pool.manager != _msgSender()) revert Pools_NotManager(poolId, _msgSender());
        uint40 now_ = uint40(block.timestamp);
        if (now_ >= pool.endsAt) revert Pools_Ended(poolId, pool.endsAt);
        if (now_ < pool.startsAt) pool.startsAt = now_;
        pool.endsAt = now_;
        emit PoolEnded(poolId, now_);
    }

    /// @inheritdoc ICoverPools
    function setBook(uint256 poolId) external {
        Pool storage pool = _pools[poolId];
        if (pool.maxBondPercent != 0 && pool.bonds.isBook(_msgSender())) pool.book = IDisputeBacking(_msgSender());
    }

    // ———————————————————————————————————————— capital ————————————————————————————————————————

    /// @inheritdoc ICoverPools
    function deposit(uint256 id, uint256 assets, address to) external nonReentrant {
        uint256 layer = id & INDEX_MASK;
        Pool storage pool = _pools[id - layer];
        if (layer > SENIOR || block.timestamp >= pool.startsAt) revert Pools_NoDeposits(id, pool.startsAt);
        if (layer == JUNIOR) {
            pool.juniorAssets = (pool.juniorAssets + assets).toUint96();
        } else {
            uint256 senior = pool.seniorAssets + assets;
            uint256 max = uint256(pool.juniorAssets) * pool.seniorPerJunior;
            if (senior > max) revert Pools_TooMuchSenior(senior, max);
            pool.seniorAssets = senior.toUint96();
        }
        pool.freeAssets += uint128(assets);
        _move(address(0), to, id, assets);
        _receive(pool.asset, assets);
    }

    // ————————————————————————————————————————— covers —————————————————————————————————————————

    /// @inheritdoc ICoverPools
    function buy(
        uint256 coverId,
        uint256 coverAssets,
        address holder
    ) external nonReentrant returns (uint256 premiumAssets) {
        uint256 poolId = coverId & ~INDEX_MASK;
        Pool storage pool = _pools[poolId];
        Cover storage cover = _covers[coverId];
        uint256 until = _soldUntil(cover);
        if (until > pool.endsAt) until = pool.endsAt;
        if (block.timestamp < pool.startsAt || block.timestamp >= until)
            revert Pools_NotOnSale(coverId, pool.startsAt, until);
        if (pool.isManagerSeller && _msgSender() != pool.manager) revert Pools_NotManager(poolId, _msgSender());

        premiumAssets = PoolShares.premiumOf(coverAssets, cover.premiumPpm);
        uint256 sold = cover.soldAssets + coverAssets;
        uint256 max = ((uint256(pool.juniorAssets) + pool.seniorAssets) * cover.maxBps) / ONE_BPS;
        if (sold > max) revert Pools_SoldOut(coverId, sold, max);
        uint256 left = _leftOf(pool);
        if (coverAssets > left) revert Pools_SoldOut(coverId, coverAssets, left);
        pool.freeAssets -= uint128(coverAssets);
        _insuredPlusOne[pool.asset] += coverAssets;
        (cover.soldAssets, cover.premiumAssets) = (sold.toUint96(), (cover.premiumAssets + premiumAssets).toUint96());
        emit CoverBought(coverId, holder, _msgSender(), coverAssets, premiumAssets);
        _move(address(0), holder, coverId, coverAssets);
        _receive(pool.asset, premiumAssets);
    }

    /// @inheritdoc ICoverPools
    function cancel(
        uint256 coverId,
        uint256 coverAssets,
        address to
    ) external nonReentrant returns (uint256 refundAssets) {
        Cover storage cover = _covers[coverId];
        uint256 until = _soldUntil(cover);
        if (block.timestamp >= until || cover.cancelFeeBps >= ONE_BPS) revert Pools_NotCancellable(coverId, until);
        _move(_msgSender(), address(0), coverId, coverAssets);
        (uint256 sold, uint256 premium) = (cover.soldAssets, cover.premiumAssets);
        uint256 paid = (premium * coverAssets) / sold;
        refundAssets = (paid * (ONE_BPS - cover.cancelFeeBps)) / ONE_BPS;
        (cover.soldAssets, cover.premiumAssets) = (uint96(sold - coverAssets), uint96(premium - paid));
        emit CoverCancelled(coverId, _msgSender(), coverAssets, refundAssets);
        Pool storage pool = _pools[coverId & ~INDEX_MASK];
        _free(pool, coverAssets, coverAssets, paid - refundAssets);
        pool.asset.safeTransfer(to, refundAssets);
    }

    /// @inheritdoc ICoverPools
    function settle(uint256 coverId, Pack[] calldata packs) external {
        Cover storage cover = _covers[coverId];
        if (cover.status != CoverStatus.Open) revert Pools_NotOpen(coverId, cover.status);
        Answer memory answer = products.answerOf(
            cover.productId,
            cover.from,
            cover.to,
            _pools[coverId & ~INDEX_MASK].pausedSeconds,
            packs
        );
        if (!answer.isOver && !products.productOf(cover.productId).paysAnyReading)
            _backDisputed(coverId, cover, answer);
        if (answer.hasReading) {
            // the highest payout counts, so the order of readings has no effect
            if (answer.payoutWad > cover.payoutWad) cover.payoutWad = answer.payoutWad;
            cover.hasReading = true;
            emit ReadingCounted(coverId, answer.aepId, answer.value, cover.payoutWad);
        }
        if (!answer.isOver) return;
        uint256 sold = cover.soldAssets;
        if (cover.hasReading) {
            uint256 paid = PoolShares.payoutOf(sold, cover.payoutWad);
            _close(coverId, cover, CoverStatus.Paid, sold - paid, cover.premiumAssets);
            return;
        }
        ProductId insteadId = products.productOf(cover.productId).insteadId;
        if (ProductId.unwrap(insteadId) == 0) {
            _close(coverId, cover, CoverStatus.Refunded, sold, 0);
        } else {
            cover.productId = insteadId;
            emit ProductReplaced(coverId, insteadId);
        }
    }

    /// @inheritdoc ICoverPools
    function refund(uint256 coverId, uint256 assets) external nonReentrant {
        _closedCover(coverId);
        Pool storage pool = _pools[coverId & ~INDEX_MASK];
        pool.freeAssets += assets.toUint96();
        pool.refundedAssets += uint128(assets);
        emit PoolRefunded(coverId, _msgSender(), assets);
        _receive(pool.asset, assets);
    }

    /// @inheritdoc ISharedCovers
    function compensate(uint256 coverId, uint256 assets) external nonReentrant {
        Cover storage cover = _closedCover(coverId);
        cover.isCompensated = true;
        cover.compensationAssets += assets.toUint96();
        emit CoverCompensated(coverId, _msgSender(), assets);
        _receive(_pools[coverId & ~INDEX_MASK].asset, assets);
    }

    // ———————————————————————————————————————— payments ————————————————————————————————————————

    /// @inheritdoc ICoverPools
    function collect(uint256 id, address account, address to) external nonReentrant returns (uint256 assets) {
        if (to != account) _checkAuthorized(_msgSender(), account);
        uint256 perUnit = _perUnitOf(id);
        uint256 credit = _credits[id][account];
        assets = credit + _givenSince(id, account, perUnit);
        if (assets == 0) revert Pools_NothingToCollect(id, account);
        if (credit != 0) _credits[id][account] = 0;
        _creditedPerUnit[id][account] = perUnit;
        emit Collected(id, account, to, assets);
        _pools[id & ~INDEX_MASK].asset.safeTransfer(to, assets);
    }

    /// @inheritdoc ICoverPools
    /// @dev Somebody may have used the permission already, so a refusal says nothing.
    function permit(address token, uint256 assets, uint256 deadline, uint8 v, bytes32 r, bytes32 s) external {
        // solhint-disable-next-line no-empty-blocks
        try IERC20Permit(token).permit(_msgSender(), address(this), assets, deadline, v, r, s) {} catch {}
    }

    // ———————————————————————————————————————— reading ————————————————————————————————————————

    /// @notice A token's name and decimals for wallets, as a data URI of JSON.
    function uri(uint256 id) public view override returns (string memory) {
        uint256 index = id & INDEX_MASK;
        string memory kind =
            index == JUNIOR
                ? "junior capital"
                : index == SENIOR
                    ? "senior capital"
                    : "cover";
        uint8 decimals = IERC20Metadata(address(_pools[id - index].asset)).decimals();
        // solhint-disable-next-line quotes
        bytes memory json = abi.encodePacked('{"name":"Nexus ', kind, '","decimals":', Strings.toString(decimals), "}");
        return string.concat("data:application/json;base64,", Base64.encode(json));
    }

    /// @inheritdoc ICoverPools
    function collectable(uint256 id, address account) external view returns (uint256) {
        return _credits[id][account] + _givenSince(id, account, _perUnitOf(id));
    }

    /// @inheritdoc ICoverPools
    function premiumOf(uint256 coverId, uint256 coverAssets) external view returns (uint256) {
        return PoolShares.premiumOf(coverAssets, _covers[coverId].premiumPpm);
    }

    /// @inheritdoc ICoverPools
    function poolIdOf(PoolTerms calldata terms) external pure returns (uint256) {
        return _idOf(abi.encode(terms));
    }

    /// @inheritdoc ICoverPools
    function poolIdWithin(
        PoolTerms calldata terms,
        IEvidenceBacking bonds,
        uint16 maxBondPercent
    ) external pure returns (uint256) {
        return _idOf(abi.encode(terms, bonds, maxBondPercent));
    }

    /// @inheritdoc ICoverPools
    function insuredAssets(IERC20 asset) external view returns (uint256) {
        return Math.saturatingSub(_insuredPlusOne[asset], 1);
    }

    /// @inheritdoc ICoverPools
    function leftOf(uint256 poolId) external view returns (uint256) {
        return _leftOf(_pools[poolId]);
    }

    /// @inheritdoc ICoverPools
    function poolOf(uint256 poolId) external view returns (PoolState memory) {
        Pool storage pool = _pools[poolId];
        return
            PoolState({
                freeAssets: pool.freeAssets,
                earnedAssets: pool.earnedAssets,
                juniorAssets: pool.juniorAssets,
                seniorAssets: pool.seniorAssets,
                startsAt: pool.startsAt,
                endsAt: pool.endsAt,
                asset: pool.asset,
                manager: pool.manager
            });
    }

    /// @inheritdoc ICoverPools
    function coverOf(uint256 coverId) external view returns (CoverState memory) {
        Cover storage cover = _covers[coverId];
        return
            CoverState({
                offer: Offer({
                    productId: cover.productId,
                    from: cover.from,
                    to: cover.to,
                    waitingSeconds: cover.waitingSeconds,
                    premiumPpm: cover.premiumPpm,
                    cancelFeeBps: cover.cancelFeeBps,
                    maxBps: cover.maxBps
                }),
                status: cover.status,
                hasReading: cover.hasReading,
                payoutWad: cover.payoutWad,
                soldAssets: cover.soldAssets,
                premiumAssets: cover.premiumAssets,
                compensationAssets: cover.compensationAssets
            });
    }

    // ————————————————————————————————————————————————————————————————————————————————————————————————

    function _idOf(bytes memory text) private pure returns (uint256 poolId) {
        return uint256(keccak256(text)) & ~INDEX_MASK;
    }

    /// @param text names the pool by its hash
    function _open(PoolTerms calldata terms, bytes memory text) private returns (uint256 poolId) {
        poolId = _idOf(text);
        Pool storage pool = _pools[poolId];
        if (address(pool.asset) != address(0)) revert Pools_AlreadyOpen(poolId);
        uint256 endsAt = terms.startsAt;
        for (uint256 i = 0; i < terms.offers.length; ++i) {
            Offer calldata offer = terms.offers[i];
            if (offer.from >= offer.to) revert Pools_EmptyWindow(offer.from, offer.to);
            products.productOf(offer.productId); // reverts if unknown
            Cover storage cover = _covers[poolId + FIRST_COVER + i];
            (cover.from, cover.to, cover.waitingSeconds) = (offer.from, offer.to, offer.waitingSeconds);
            (cover.premiumPpm, cover.cancelFeeBps, cover.maxBps) = (offer.premiumPpm, offer.cancelFeeBps, offer.maxBps);
            cover.productId = offer.productId;
            uint256 soldUntil = _soldUntil(cover);
            if (soldUntil > endsAt) endsAt = soldUntil;
        }
        (pool.asset, pool.manager, pool.isManagerSeller) = (terms.asset, terms.manager, terms.isManagerSeller);
        (pool.startsAt, pool.endsAt) = (terms.startsAt, uint40(endsAt));
        (pool.seniorPerJunior, pool.juniorPremiumPercent) = (terms.seniorPerJunior, terms.juniorPremiumPercent);
        if (_insuredPlusOne[terms.asset] == 0) _insuredPlusOne[terms.asset] = 1;
        pool.pausedSeconds = uint40(block.timestamp) - products.registry().runningTime();
        emit PoolOpened(poolId, address(terms.asset), terms.manager, text);
    }

    /// @dev INV-POOL-9: payouts count too, because their evidence can still be proved false. Refunds make no room: anyone can give one.
    function _leftOf(Pool storage pool) private view returns (uint256 left) {
        left = pool.freeAssets;
        uint256 percent = pool.maxBondPercent;
        if (percent == 0) return left;
        uint256 taken = uint256(pool.juniorAssets) + pool.seniorAssets + pool.earnedAssets + pool.refundedAssets - left;
        uint256 max = (pool.bonds.backingAssets() * percent) / 100;
        return Math.min(left, Math.saturatingSub(max, taken));
    }

    /// @dev INV-POOL-10: reverts unless bonds cover what this disputed reading adds. The holders keep it also if no evidence ever counts, and then
    /// get no premium back: so it must be more than the premium.
    function _backDisputed(uint256 coverId, Cover storage cover, Answer memory answer) private {
        uint256 poolId = coverId & ~INDEX_MASK;
        Pool storage pool = _pools[poolId];
        uint256 due = PoolShares.payoutOf(cover.soldAssets, answer.payoutWad);
        uint256 assets = Math.saturatingSub(due, PoolShares.payoutOf(cover.soldAssets, cover.payoutWad));
        if (
            address(pool.book) == address(0) ||
            assets == 0 ||
            due <= cover.premiumAssets ||
            !pool.book.backDisputed(poolId, cover.to, pool.bonds, assets)
        ) revert ICoverProducts.Products_TooEarly(cover.productId, cover.from, cover.to);
        emit PaidDuringDispute(coverId, answer.aepId, assets);
    }

    function _closedCover(uint256 coverId) private view returns (Cover storage cover) {
        cover = _covers[coverId];
        if (cover.status == CoverStatus.Open) revert Pools_NotClosed(coverId);
    }

    function _close(uint256 coverId, Cover storage cover, CoverStatus status, uint256 freed, uint256 earned) private {
        cover.status = status;
        emit CoverClosed(coverId, status, freed, earned);
        _free(_pools[coverId & ~INDEX_MASK], cover.soldAssets, freed, earned);
    }

    /// @param insured the sum insured that ends; `freed` of it was not paid
    function _free(Pool storage pool, uint256 insured, uint256 freed, uint256 earned) private {
        // all pools of the asset share this total, so it must never make a call fail
        _insuredPlusOne[pool.asset] = Math.saturatingSub(_insuredPlusOne[pool.asset], insured);
        pool.freeAssets += uint128(freed + earned);
        pool.earnedAssets += uint128(earned);
    }

    /// @dev When an offer is no longer sold, nor cancelled: before its window begins.
    function _soldUntil(Cover storage cover) private view returns (uint256) {
        return cover.from - cover.waitingSeconds;
    }

    /// @dev The amount given to each unit of a token so far. It never falls, and is 0 while units are made or destroyed.
    function _perUnitOf(uint256 id) private view returns (uint256) {
        uint256 index = id & INDEX_MASK;
        if (index >= FIRST_COVER) {
            Cover storage cover = _covers[id];
            uint256 more = cover.isCompensated ? cover.compensationAssets : 0;
            if (cover.status == CoverStatus.Refunded) more += cover.premiumAssets;
            return
                PoolShares.perUnit(cover.payoutWad, 1e18) +
                (more == 0 ? 0 : PoolShares.perUnit(more, cover.soldAssets));
        }
        Pool storage pool = _pools[id - index];
        if (block.timestamp < pool.endsAt) return 0;
        (uint256 junior, uint256 senior) = (pool.juniorAssets, pool.seniorAssets);
        (uint256 juniorPart, uint256 seniorPart) = PoolShares.layersOf(
            pool.freeAssets,
            pool.earnedAssets,
            junior,
            senior,
            pool.juniorPremiumPercent
        );
        return index == JUNIOR ? PoolShares.perUnit(juniorPart, junior) : PoolShares.perUnit(seniorPart, senior);
    }

    function _givenSince(uint256 id, address account, uint256 perUnit) private view returns (uint256) {
        return PoolShares.given(balanceOf(account, id), perUnit - _creditedPerUnit[id][account]);
    }

    function _credit(uint256 id, address account) private {
        uint256 perUnit = _perUnitOf(id);
        if (perUnit == 0 || account == address(0)) return;
        uint256 assets = _givenSince(id, account, perUnit);
        if (assets != 0) _credits[id][account] += assets;
        _creditedPerUnit[id][account] = perUnit;
    }

    /// @dev Units take along only what they are given later.
    function _update(address from, address to, uint256[] memory ids, uint256[] memory values) internal override {
        for (uint256 i = 0; i < ids.length; ++i) {
            _credit(ids[i], from);
            _credit(ids[i], to);
        }
        super._update(from, to, ids, values);
    }

    /// @dev Makes or destroys units. Calls nobody.
    function _move(address from, address to, uint256 id, uint256 amount) private {
        if (from == to) revert ERC1155InvalidReceiver(to);
        (uint256[] memory ids, uint256[] memory amounts) = (new uint256[](1), new uint256[](1));
        (ids[0], amounts[0]) = (id, amount);
        _update(from, to, ids, amounts);
    }

    function _receive(IERC20 asset, uint256 assets) private {
        uint256 before = asset.balanceOf(address(this));
        asset.safeTransferFrom(_msgSender(), address(this), assets);
        uint256 received = asset.balanceOf(address(this)) - before;
        if (received != assets) revert Pools_TransferMismatch(assets, received);
    }
}
