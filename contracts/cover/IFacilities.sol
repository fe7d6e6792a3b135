// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {ISalesBrake} from "../safety/ISalesBrake.sol";
import {ICoverPools} from "./ICoverPools.sol";

struct Allocation {
    uint256 poolId;
    uint16 weightBps; // its part of each deposit
}

/// @notice All that a facility will ever do. Its address follows from the hash of this.
struct FacilityTerms {
    address curator; // names the next facility, and can do nothing else; 0: nothing rolls
    uint96 maxAssets; // of both layers together
    uint16 couponBps; // of senior capital, for the whole season; paid only as far as `earnedCoupon` says
    uint16 maxSeniorPercent; // of the junior capital; 0: there is no senior layer
    Allocation[] allocations; // in rising order of their pools' IDs
}

struct FacilityState {
    // slot 0
    IERC20 asset; // 0: there is no such facility
    uint40 closesAt; // when its first pool starts: deposits until then, collection from then on
    // slot 1
    uint96 juniorAssets; // deposited
    uint96 seniorAssets; // deposited
    // slot 2
    address next;
    uint40 rollsFrom; // the end of the notice; 0 without a next facility
    // slots 3 and 4
    uint256 paidAssets; // collected or rolled
    bytes32 sellersHash; // of the set of its pools' sellers
}

enum Order {
    None,
    Standing,
    Withdrawn // a roll into this facility does not renew it
}

/// @title The factory and ledger of facilities
/// @notice A facility is a fixed list of pools for one season. Each deposit goes straight into those pools. Of what returns, the
/// senior layer gets its capital and coupon, and the junior layer gets the rest. A standing order rolls that into the next season.
///
/// Each facility has an address of its own, which holds its deposits in the pools and what has returned. The ID of a layer is
/// that address times 256, plus 0 for junior or 1 for senior.
/// @dev Assumes of the token what `ICoverPools` does. It keeps no money. Its own brake, and that of the pools, stop deposits and
/// rolls; no role can do more.
interface IFacilities is ISalesBrake {
    event PoolRegistered(uint256 indexed poolId);
    event FacilityOpened(address indexed facility, address indexed asset, uint40 closesAt, FacilityTerms terms);
    /// @param payer the account that paid, or the facility that the money rolled from
    event CapitalDeposited(
        address indexed facility,
        address indexed account,
        uint8 layer,
        uint256 assets,
        address payer
    );
    /// @param to the account that was paid, or the facility that the money rolled into
    event CapitalPaid(address indexed facility, address indexed account, uint8 layer, uint256 assets, address to);
    event StandingOrderSet(address indexed facility, address indexed account, bool isStanding);
    event NextFacilityNamed(address indexed facility, address indexed next, uint40 rollsFrom);

    error Facilities_UnknownFacility(address facility);
    error Facilities_UnknownLayer(uint256 layer);
    error Facilities_AlreadyOpen(address facility);
    /// @notice The pool's own senior layer would be paid before the facility.
    error Facilities_PoolHasSenior(uint256 poolId);
    error Facilities_NoSeller(uint256 poolId);
    error Facilities_NotRegistered(uint256 poolId);
    error Facilities_PoolStarted(uint256 poolId, uint256 startsAt);
    /// @notice A facility has 1 to 16 pools in rising order. Their weights are above 0, and total 10,000.
    error Facilities_BadAllocations();
    error Facilities_OtherAsset(address expected, address given);
    error Facilities_OtherSellers(address next);
    /// @notice The next facility raises the cap of senior capital, or moves the coupon by more than 200 basis points.
    error Facilities_OtherLayers(address next);
    error Facilities_DepositsClosed(address facility, uint256 closesAt);
    error Facilities_NoRoom(address facility, uint256 assets, uint256 roomAssets);
    /// @notice Nobody could get back what goes to this address.
    error Facilities_BadReceiver(address to);
    error Facilities_NotCurator(address facility, address caller);
    error Facilities_StillFunding(address facility, uint256 closesAt);
    error Facilities_NoticeEnded(address facility, uint256 rollsFrom);
    error Facilities_NextClosesTooSoon(address next, uint256 closesAt, uint256 rollsFrom);
    error Facilities_NotRolling(address facility, uint256 rollsFrom);
    error Facilities_NoOrder(address facility, address account);
    error Facilities_NotOwner(address account, address caller);
    error Facilities_NothingDue(address facility, address account);

    /// @notice Records that a pool has a seller who consented, and no senior layer. Anyone can call.
    /// @dev A step of its own: pools keep only the hash of their terms, and those of 16 pools do not fit into one transaction.
    /// @param encodedTerms as the event `PoolOpened` has them
    function registerPool(bytes calldata encodedTerms) external returns (uint256 poolId);

    /// @notice Opens a facility of registered pools that have one token and have not started. Anyone can call.
    function open(FacilityTerms calldata terms) external returns (address facility);

    /// @notice Puts capital into a layer before `closesAt`. The part of a pool that has ended early stays in the facility.
    /// @dev It has the signature of `ICoverPools.deposit`, so that every rail's treasury can call it.
    function deposit(uint256 id, uint256 assets, address to) external;

    /// @notice Gives or withdraws the caller's standing order, for both layers. It can do so at any time.
    function setOrder(address facility, bool isStanding) external;

    /// @notice Names the facility that standing orders roll into after 14 days. Only for the curator, from `closesAt` on.
    /// The next facility has the same token and sellers, and similar layers. Naming another one during the notice starts the notice again.
    function nameNext(address facility, address next) external;

    /// @notice Moves what is due to an account with a standing order into the same layer of the next facility, as far as that has room.
    /// The order goes along. Anyone can call.
    function roll(uint256 id, address account) external returns (uint256 assets);

    /// @notice Pays what is due to an account. The account can always call, and name another receiver. Others can pay it unless its
    /// standing order can still roll. An order cannot if a brake stays on until the next facility closes.
    function collect(uint256 id, address account, address to) external returns (uint256 assets);

    /// @notice Returns what `collect` would pay now, rounded down.
    function collectable(uint256 id, address account) external view returns (uint256 assets);

    /// @notice Returns the senior layer's coupon so far, rounded down. Each pool that has ended pays its weight of the coupon, but at
    /// most the premium that the facility has earned in it. Earlier contracts lack this function, and pay the whole coupon in any case.
    function earnedCoupon(address facility) external view returns (uint256 assets);

    /// @notice Returns all that has come back from the pools or waits there for collection, with gifts. It is 0 before `closesAt`.
    function returnedAssets(address facility) external view returns (uint256 assets);

    /// @notice Returns how much a layer would take now: 0 while a brake is on.
    function maxDeposit(uint256 id) external view returns (uint256 assets);

    function positions(uint256 id, address account) external view returns (uint96 depositedAssets, uint160 paidAssets);

    function orders(address facility, address account) external view returns (Order);

    function getFacility(
        address facility
    ) external view returns (FacilityTerms memory terms, FacilityState memory state);

    /// @notice Returns the address that `open` gives these terms.
    function predictAddress(FacilityTerms calldata terms) external view returns (address facility);

    function isRegistered(uint256 poolId) external view returns (bool);

    function pools() external view returns (ICoverPools);
}
