// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC1155} from "@openzeppelin/contracts/token/ERC1155/IERC1155.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Arrays} from "@openzeppelin/contracts/utils/Arrays.sol";
import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";

import {IExpiringPause} from "../safety/IExpiringPause.sol";
import {SalesBrake} from "../safety/SalesBrake.sol";
import {FacilityAccount} from "./FacilityAccount.sol";
import {ICoverPools, PoolState, PoolTerms} from "./ICoverPools.sol";
import {Allocation, FacilityState, FacilityTerms, IFacilities, Order} from "./IFacilities.sol";

/// @title The factory and ledger of facilities
/// @dev An account's part is a function of all that has returned, which only grows, and of the coupon, which grows only with premium that
/// returns. So no payment changes another (INV-FAC-2).
contract Facilities is IFacilities, SalesBrake, ReentrancyGuardTransient {
    using SafeCast for uint256;
    using SafeERC20 for IERC20;

    struct Position {
        uint96 depositedAssets;
        uint160 paidAssets;
    }

    uint8 private constant SENIOR = 1;
    uint256 private constant MAX_POOLS = 16;
    uint256 private constant MAX_COUPON_STEP_BPS = 200;
    uint256 private constant NOTICE_SECONDS = 14 days;
    uint256 private constant ONE_BPS = 10_000;

    /// @inheritdoc IFacilities
    ICoverPools public immutable pools;
    /// @dev 0 for pools of an earlier release, which have none.
    IExpiringPause private immutable _poolsBrake;

    /// @inheritdoc IFacilities
    mapping(uint256 poolId => bool) public isRegistered;
    /// @inheritdoc IFacilities
    mapping(uint256 id => mapping(address account => Position)) public positions;
    /// @inheritdoc IFacilities
    mapping(address facility => mapping(address account => Order)) public orders;
    mapping(address facility => FacilityTerms) private _terms;
    mapping(address facility => FacilityState) private _states;

    constructor(ICoverPools pools_) SalesBrake(address(pools_.products().registry())) {
        pools = pools_;
        address products = address(pools_.products());
        // A deployer cannot starve this call of gas: the rest would not pay for the code.
        // solhint-disable-next-line avoid-low-level-calls
        (bool hasBrake, ) = products.staticcall(abi.encodeCall(IExpiringPause.pausedUntil, ()));
        _poolsBrake = IExpiringPause(hasBrake ? products : address(0));
    }

    /// @inheritdoc IFacilities
    function registerPool(bytes calldata encodedTerms) external returns (uint256 poolId) {
        poolId = uint256(keccak256(encodedTerms)) & ~uint256(type(uint16).max);
        // anyone can open a pool without a manager, or name one who knows nothing of it
        if (pools.poolOf(poolId).manager == address(0) || pools.poolLedgerOf(poolId).awaitsConsent)
            revert Facilities_NoSeller(poolId);
        if (abi.decode(encodedTerms, (PoolTerms)).seniorPerJunior != 0) revert Facilities_PoolHasSenior(poolId);
        isRegistered[poolId] = true;
        emit PoolRegistered(poolId);
    }

    /// @inheritdoc IFacilities
    function open(FacilityTerms calldata terms) external returns (address facility) {
        if (_brakedUntil() == FOR_EVER) revert Brake_Ended();
        facility = predictAddress(terms);
        if (_exists(facility)) revert Facilities_AlreadyOpen(facility);
        _checkAllocations(terms.allocations);
        FacilityState storage state = _states[facility];
        (state.asset, state.closesAt, state.sellersHash) = _readPools(terms.allocations);
        _terms[facility] = terms;
        emit FacilityOpened(facility, address(state.asset), state.closesAt, terms);
        new FacilityAccount{salt: keccak256(abi.encode(terms))}();
    }

    /// @inheritdoc IFacilities
    function deposit(uint256 id, uint256 assets, address to) external nonReentrant {
        (address facility, ) = _split(id);
        _checkReceiver(to);
        _credit(id, to, assets, msg.sender);
        _states[facility].asset.safeTransferFrom(msg.sender, address(this), assets);
        _invest(facility, assets);
    }

    /// @inheritdoc IFacilities
    function setOrder(address facility, bool isStanding) external {
        _state(facility);
        orders[facility][msg.sender] = isStanding ? Order.Standing : Order.Withdrawn;
        emit StandingOrderSet(facility, msg.sender, isStanding);
    }

    /// @inheritdoc IFacilities
    /// @dev INV-FAC-3. No deposit follows the start of a notice, so every follower gets all of it.
    function nameNext(address facility, address next) external {
        (FacilityState storage state, FacilityState storage later) = (_state(facility), _state(next));
        if (msg.sender != _terms[facility].curator) revert Facilities_NotCurator(facility, msg.sender);
        if (block.timestamp < state.closesAt) revert Facilities_StillFunding(facility, state.closesAt);
        if (_hasNoticeEnded(state)) revert Facilities_NoticeEnded(facility, state.rollsFrom);
        if (address(later.asset) != address(state.asset))
            revert Facilities_OtherAsset(address(state.asset), address(later.asset));
        if (later.sellersHash != state.sellersHash) revert Facilities_OtherSellers(next);
        if (!_keepsLayers(_terms[facility], _terms[next])) revert Facilities_OtherLayers(next);
        uint40 rollsFrom = (block.timestamp + NOTICE_SECONDS).toUint40();
        if (later.closesAt <= rollsFrom) revert Facilities_NextClosesTooSoon(next, later.closesAt, rollsFrom);
        (state.next, state.rollsFrom) = (next, rollsFrom);
        emit NextFacilityNamed(facility, next, rollsFrom);
    }

    /// @inheritdoc IFacilities
    function roll(uint256 id, address account) external nonReentrant returns (uint256 assets) {
        (address facility, uint8 layer) = _split(id);
        FacilityState storage state = _states[facility];
        if (orders[facility][account] != Order.Standing) revert Facilities_NoOrder(facility, account);
        if (!_hasNoticeEnded(state)) revert Facilities_NotRolling(facility, state.rollsFrom);
        address next = state.next;
        uint256 nextId = (uint256(uint160(next)) << 8) | layer;
        assets = collectable(id, account);
        uint256 room = maxDeposit(nextId);
        // without any room, `_credit` says why
        if (room != 0 && room < assets) assets = room;
        _debit(id, account, assets, next);
        _credit(nextId, account, assets, facility);
        if (orders[next][account] == Order.None) {
            orders[next][account] = Order.Standing;
            emit StandingOrderSet(next, account, true);
        }
        _pay(facility, address(this), assets);
        _invest(next, assets);
    }

    /// @inheritdoc IFacilities
    function collect(uint256 id, address account, address to) external nonReentrant returns (uint256 assets) {
        (address facility, ) = _split(id);
        if (msg.sender != account && (to != account || _canRoll(facility, account)))
            revert Facilities_NotOwner(account, msg.sender);
        _checkReceiver(to);
        assets = collectable(id, account);
        _debit(id, account, assets, to);
        _pay(facility, to, assets);
    }

    /// @inheritdoc IFacilities
    function getFacility(address facility) external view returns (FacilityTerms memory, FacilityState memory) {
        return (_terms[facility], _states[facility]);
    }

    /// @inheritdoc IFacilities
    /// @dev INV-FAC-1. Each account's part is rounded down.
    function collectable(uint256 id, address account) public view returns (uint256) {
        (address facility, uint8 layer) = _split(id);
        (FacilityState storage state, Position memory position) = (_states[facility], positions[id][account]);
        if (position.depositedAssets == 0) return 0;
        uint256 returned = returnedAssets(facility);
        uint256 senior = Math.min(returned, state.seniorAssets + earnedCoupon(facility));
        uint256 part =
            layer == SENIOR
                ? Math.mulDiv(senior, position.depositedAssets, state.seniorAssets)
                : Math.mulDiv(returned - senior, position.depositedAssets, state.juniorAssets);
        // Premium and returns are rounded apart, so junior may have been paid a base unit of a later coupon for each pool.
        return Math.min(Math.saturatingSub(part, position.paidAssets), Math.saturatingSub(returned, state.paidAssets));
    }

    /// @inheritdoc IFacilities
    /// @dev INV-FAC-4. Premium counts only from a pool's end, when it returns. Otherwise junior's part could fall.
    function earnedCoupon(address facility) public view returns (uint256 assets) {
        FacilityTerms storage terms = _terms[facility];
        uint256 scaledCoupon = uint256(_state(facility).seniorAssets) * terms.couponBps;
        if (scaledCoupon == 0) return 0;
        for (uint256 i = 0; i < terms.allocations.length; ++i) {
            Allocation memory allocation = terms.allocations[i];
            PoolState memory pool = pools.poolOf(allocation.poolId);
            if (pool.earnedAssets == 0 || block.timestamp < pool.endsAt) continue;
            uint256 deposited = IERC1155(address(pools)).balanceOf(facility, allocation.poolId);
            // premium that a later sale has locked again has not returned
            uint256 returnedPremium = Math.min(pool.earnedAssets, pool.freeAssets);
            // a pool that has earned something has capital, and only junior capital
            uint256 premium = (returnedPremium * deposited) / pool.juniorAssets;
            assets += Math.min(scaledCoupon * allocation.weightBps, premium * ONE_BPS * ONE_BPS);
        }
        return assets / (ONE_BPS * ONE_BPS);
    }

    /// @inheritdoc IFacilities
    function returnedAssets(address facility) public view returns (uint256 assets) {
        FacilityState storage state = _state(facility);
        if (block.timestamp < state.closesAt) return 0;
        assets = state.paidAssets + state.asset.balanceOf(facility);
        Allocation[] storage allocations = _terms[facility].allocations;
        for (uint256 i = 0; i < allocations.length; ++i) assets += pools.collectable(allocations[i].poolId, facility);
    }

    /// @inheritdoc IFacilities
    function maxDeposit(uint256 id) public view returns (uint256 assets) {
        (address facility, uint8 layer) = _split(id);
        (FacilityTerms storage terms, FacilityState storage state) = (_terms[facility], _states[facility]);
        if (block.timestamp >= state.closesAt || block.timestamp < _brakedUntil()) return 0;
        assets = terms.maxAssets - state.juniorAssets - state.seniorAssets;
        if (layer != SENIOR) return assets;
        return Math.min(assets, (uint256(state.juniorAssets) * terms.maxSeniorPercent) / 100 - state.seniorAssets);
    }

    /// @inheritdoc IFacilities
    function predictAddress(FacilityTerms calldata terms) public view returns (address) {
        return Create2.computeAddress(keccak256(abi.encode(terms)), keccak256(type(FacilityAccount).creationCode));
    }

    function _credit(uint256 id, address account, uint256 assets, address payer) private {
        (address facility, uint8 layer) = _split(id);
        FacilityState storage state = _states[facility];
        if (block.timestamp >= state.closesAt) revert Facilities_DepositsClosed(facility, state.closesAt);
        _requireOpenAfter(_brakedUntil());
        uint256 room = maxDeposit(id);
        if (assets > room) revert Facilities_NoRoom(facility, assets, room);
        uint96 units = assets.toUint96();
        if (layer == SENIOR) state.seniorAssets += units;
        else state.juniorAssets += units;
        positions[id][account].depositedAssets += units;
        emit CapitalDeposited(facility, account, layer, assets, payer);
    }

    function _debit(uint256 id, address account, uint256 assets, address to) private {
        (address facility, uint8 layer) = _split(id);
        if (assets == 0) revert Facilities_NothingDue(facility, account);
        positions[id][account].paidAssets += assets.toUint160();
        _states[facility].paidAssets += assets;
        emit CapitalPaid(facility, account, layer, assets, to);
    }

    /// @dev Passes on assets that this contract has just got. Each pool's part is rounded down, and the facility keeps the rest.
    function _invest(address facility, uint256 assets) private {
        IERC20 asset = _states[facility].asset;
        Allocation[] storage allocations = _terms[facility].allocations;
        uint256 left = assets;
        asset.forceApprove(address(pools), assets);
        for (uint256 i = 0; i < allocations.length; ++i) {
            uint256 poolId = allocations[i].poolId;
            uint256 part = (assets * allocations[i].weightBps) / ONE_BPS;
            if (part == 0 || block.timestamp >= pools.poolOf(poolId).startsAt) continue;
            left -= part;
            pools.deposit(poolId, part, facility);
        }
        if (left == 0) return;
        asset.forceApprove(address(pools), 0);
        asset.safeTransfer(facility, left);
    }

    /// @dev Fetches what waits in the pools first.
    function _pay(address facility, address to, uint256 assets) private {
        Allocation[] storage allocations = _terms[facility].allocations;
        for (uint256 i = 0; i < allocations.length; ++i) {
            uint256 poolId = allocations[i].poolId;
            if (pools.collectable(poolId, facility) != 0) pools.collect(poolId, facility, facility);
        }
        FacilityAccount(facility).pay(_states[facility].asset, to, assets);
    }

    function _readPools(
        Allocation[] calldata allocations
    ) private view returns (IERC20 asset, uint40 closesAt, bytes32 sellersHash) {
        address[] memory sellers = new address[](allocations.length);
        for (uint256 i = 0; i < allocations.length; ++i) {
            uint256 poolId = allocations[i].poolId;
            if (!isRegistered[poolId]) revert Facilities_NotRegistered(poolId);
            PoolState memory pool = pools.poolOf(poolId);
            if (block.timestamp >= pool.startsAt) revert Facilities_PoolStarted(poolId, pool.startsAt);
            if (i == 0) asset = pool.asset;
            if (address(pool.asset) != address(asset))
                revert Facilities_OtherAsset(address(asset), address(pool.asset));
            if (i == 0 || pool.startsAt < closesAt) closesAt = pool.startsAt;
            sellers[i] = pool.manager;
        }
        Arrays.sort(sellers);
        for (uint256 i = 0; i < sellers.length; ++i) {
            if (i == 0 || sellers[i] != sellers[i - 1]) sellersHash = keccak256(abi.encode(sellersHash, sellers[i]));
        }
    }

    /// @dev A curator could otherwise deposit in one layer, and give it the capital that followers roll into the other.
    function _keepsLayers(FacilityTerms storage last, FacilityTerms storage next) private view returns (bool) {
        if (next.maxSeniorPercent == 0) return true;
        uint256 stepBps = Math.max(last.couponBps, next.couponBps) - Math.min(last.couponBps, next.couponBps);
        return next.maxSeniorPercent <= last.maxSeniorPercent && stepBps <= MAX_COUPON_STEP_BPS;
    }

    function _canRoll(address facility, address account) private view returns (bool) {
        if (orders[facility][account] != Order.Standing) return false;
        address next = _states[facility].next;
        // a pause ends only by time, so nothing rolls earlier
        uint256 from = Math.max(block.timestamp, _brakedUntil());
        if (next == address(0)) return _terms[facility].curator != address(0) && from != FOR_EVER;
        return from < _states[next].closesAt;
    }

    /// @dev The later end of this contract's brake and the pools'.
    function _brakedUntil() private view returns (uint256) {
        return Math.max(pausedUntil(), address(_poolsBrake) == address(0) ? 0 : _poolsBrake.pausedUntil());
    }

    function _hasNoticeEnded(FacilityState storage state) private view returns (bool) {
        return state.rollsFrom != 0 && block.timestamp >= state.rollsFrom;
    }

    function _checkReceiver(address to) private view {
        if (to == address(0) || to == address(this) || _exists(to)) revert Facilities_BadReceiver(to);
    }

    function _split(uint256 id) private view returns (address facility, uint8 layer) {
        (facility, layer) = (address((id >> 8).toUint160()), (id & 0xff).toUint8());
        if (layer > SENIOR) revert Facilities_UnknownLayer(layer);
        _state(facility);
    }

    function _state(address facility) private view returns (FacilityState storage) {
        if (!_exists(facility)) revert Facilities_UnknownFacility(facility);
        return _states[facility];
    }

    function _exists(address facility) private view returns (bool) {
        return _states[facility].closesAt != 0;
    }

    function _checkAllocations(Allocation[] calldata allocations) private pure {
        if (allocations.length > MAX_POOLS) revert Facilities_BadAllocations();
        uint256 totalBps;
        for (uint256 i = 0; i < allocations.length; ++i) {
            if (allocations[i].weightBps == 0 || (i != 0 && allocations[i].poolId <= allocations[i - 1].poolId))
                revert Facilities_BadAllocations();
            totalBps += allocations[i].weightBps;
        }
        if (totalBps != ONE_BPS) revert Facilities_BadAllocations();
    }
}
