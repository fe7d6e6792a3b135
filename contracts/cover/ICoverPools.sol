// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {AepId} from "../evidence/IEvidenceRegistry.sol";
import {Pack} from "../evidence/IWindowHistory.sol";
import {IEvidenceBacking} from "../interfaces/ICompensableCovers.sol";
import {ISharedCovers} from "../interfaces/ISharedCovers.sol";
import {ICoverProducts, ProductId} from "./ICoverProducts.sol";

/// @notice One window of a product, at one price.
struct Offer {
    ProductId productId;
    uint40 from; // unix seconds, inclusive
    uint40 to; // unix seconds, exclusive
    uint32 waitingSeconds; // it is sold, and can be cancelled, until this long before `from`
    uint24 premiumPpm; // premium of a million insured
    uint16 cancelFeeBps; // part of the premium that the pool keeps if the holder cancels; 10,000: nobody can cancel
    uint16 maxBps; // most that can be insured, of the pool's capital
}

/// @notice All that a pool will ever do. Its id is the hash of this.
// solhint-disable-next-line gas-struct-packing
struct PoolTerms {
    IERC20 asset; // of capital, premiums and payouts; may be a share that earns interest
    address manager; // can end the pool early, and nothing else
    bool isManagerSeller; // only the manager buys covers, for their holders; otherwise anybody
    uint40 startsAt; // deposits until then, covers from then on
    uint8 seniorPerJunior; // senior capital can be at most this many times the junior capital; 0: there is none
    uint16 juniorPremiumPercent; // premium of a unit of junior capital, as a percentage of that of a senior one
    Offer[] offers;
}

enum CoverStatus {
    Open,
    Paid, // the evidence counts, also if it pays nothing
    Refunded // there was no evidence: the premium goes back
}

struct PoolState {
    uint128 freeAssets; // what no open cover can take. It only grows once the pool has ended
    uint128 earnedAssets; // premium of covers that have closed, and fees of cancelled ones
    uint96 juniorAssets; // deposited
    uint96 seniorAssets; // deposited
    uint40 startsAt;
    uint40 endsAt; // no cover is sold from then on, and capital is paid out
    IERC20 asset;
    address manager;
}

struct CoverState {
    Offer offer; // with the product that counts now
    CoverStatus status;
    bool hasReading; // while it is open: of a product that pays any reading, or in a brief dispute
    uint64 payoutWad; // part of the sum insured that is paid, so far
    uint96 soldAssets; // sum insured of all holders
    uint96 premiumAssets; // paid for it
    uint128 compensationAssets; // for all holders, because evidence was false
}

/// @title Pools of capital, and the covers that they sell
/// @notice A pool is a list of offers that nobody can change. Depositors back all of them. Each deposit, and each cover, is an
/// amount of an ERC-1155 token, and each unit of a token is given the same.
///
/// | Time | Depositors | Covers |
/// |---|---|---|
/// | until `startsAt` | deposit | – |
/// | until `endsAt` | wait | are bought and cancelled, each until its waiting time begins; pay as evidence becomes final |
/// | from `endsAt` | collect what no open cover can take, and the rest as covers close | pay as evidence becomes final |
///
/// The token ids of a pool: `poolId` is its junior capital, `poolId + 1` its senior capital, `poolId + 2 + i` the cover of offer i.
/// Capital ids count deposited assets, cover ids count the sum insured.
/// @dev Assumes a token that moves what it is told to, and balances that do not shrink by themselves: all pools of one asset share
/// one balance. Deposits and purchases do not call `onERC1155Received`, so that every contract can hold a cover, and no foreign code
/// runs. Transfers do.
interface ICoverPools is ISharedCovers {
    /// @param terms abi.encode(PoolTerms), or abi.encode(PoolTerms, bonds, maxBondPercent) if bonds limit the pool. Its hash is the pool's id
    event PoolOpened(uint256 indexed poolId, address indexed asset, address indexed manager, bytes terms);
    event PoolEnded(uint256 indexed poolId, uint40 endsAt);
    event CoverBought(
        uint256 indexed coverId,
        address indexed holder,
        address indexed payer,
        uint256 coverAssets,
        uint256 premiumAssets
    );
    event CoverCancelled(uint256 indexed coverId, address indexed holder, uint256 coverAssets, uint256 refundAssets);
    /// @param payoutWad part of the sum insured that all readings so far pay
    event ReadingCounted(uint256 indexed coverId, AepId indexed aepId, int64 value, uint64 payoutWad);
    /// @notice The reading that is counted next is in a brief dispute. Operators' bonds cover the `assets` that it adds to the payout.
    event PaidDuringDispute(uint256 indexed coverId, AepId indexed aepId, uint256 assets);
    /// @notice There was no evidence, and another product counts from now on.
    event ProductReplaced(uint256 indexed coverId, ProductId indexed productId);
    /// @param freedAssets what went back to the pool, with the premium that it earned
    event CoverClosed(uint256 indexed coverId, CoverStatus status, uint256 freedAssets, uint256 earnedAssets);
    event Collected(uint256 indexed id, address indexed account, address indexed to, uint256 assets);
    event PoolRefunded(uint256 indexed coverId, address indexed by, uint256 assets);
    event CoverCompensated(uint256 indexed coverId, address indexed by, uint256 assets);

    error Pools_EmptyWindow(uint256 from, uint256 to);
    error Pools_AlreadyOpen(uint256 poolId);
    error Pools_NoLimit();
    /// @notice This contract does not hold the bonds of the operators who sign evidence, or not in the token of the pool.
    error Pools_OtherBonds(address bonds);
    error Pools_NoDeposits(uint256 id, uint256 startsAt);
    error Pools_TooMuchSenior(uint256 seniorAssets, uint256 max);
    error Pools_NotOnSale(uint256 coverId, uint256 from, uint256 until);
    error Pools_NotManager(uint256 poolId, address caller);
    error Pools_SoldOut(uint256 coverId, uint256 coverAssets, uint256 max);
    error Pools_NotCancellable(uint256 coverId, uint256 until);
    error Pools_Ended(uint256 poolId, uint256 endsAt);
    error Pools_NotOpen(uint256 coverId, CoverStatus status);
    error Pools_NotClosed(uint256 coverId);
    error Pools_NothingToCollect(uint256 id, address account);
    error Pools_NotOwner(address account, address caller);
    error Pools_TransferMismatch(uint256 expected, uint256 received);

    /// @notice Opens a pool. Anyone can call. The products of its offers must be published.
    function open(PoolTerms calldata terms) external returns (uint256 poolId);

    /// @notice Opens a pool whose covers can pay at most `maxBondPercent` per cent of what operators lose if they sign false evidence. So
    /// nobody who buys or backs its covers depends on disputes alone. Sales stop while they would exceed that.
    /// Once the pool is listed, a brief dispute does not delay payouts that the bonds cover.
    /// @dev Counts the covers of this pool only. If others could fill the limit with pools of their own, they could stop its sales.
    /// @param bonds the contract that announces committees, with bonds in the token of the pool
    function openWithin(
        PoolTerms calldata terms,
        IEvidenceBacking bonds,
        uint16 maxBondPercent
    ) external returns (uint256 poolId);

    /// @notice Puts capital into a pool before it starts. It stays there until the pool ends.
    /// @param id `poolId` for junior capital, `poolId + 1` for senior capital
    function deposit(uint256 id, uint256 assets, address to) external;

    /// @notice Buys a cover at the price of its offer.
    function buy(uint256 coverId, uint256 coverAssets, address holder) external returns (uint256 premiumAssets);

    /// @notice Gives a cover of the caller back, as long as it could be bought, and pays the premium less the fee to `to`.
    function cancel(uint256 coverId, uint256 coverAssets, address to) external returns (uint256 refundAssets);

    /// @notice Applies evidence to a cover, for all its holders at once. Anyone can call.
    /// @param packs as `ICoverProducts.answerOf` takes them
    function settle(uint256 coverId, Pack[] calldata packs) external;

    /// @notice Sends what `account` was given for its units of a token. Anyone can call; only the account and its operators can name
    /// another receiver.
    function collect(uint256 id, address account, address to) external returns (uint256 assets);

    /// @notice Gives back what a pool paid too much for a closed cover. It goes to those who hold the pool's capital. Anyone can call.
    function refund(uint256 coverId, uint256 assets) external;

    /// @notice Records that the pool's bonds compensate it through the caller, which is then asked before each payout on disputed evidence. Has no
    /// effect unless those bonds know the caller as a book.
    function setBook(uint256 poolId) external;

    /// @notice Ends a pool now: no more deposits or purchases. Only for its manager.
    function end(uint256 poolId) external;

    /// @notice Uses a signed ERC-2612 permission of the caller, so that `multicall` can permit and buy in one transaction. Has no
    /// effect if the token refuses it.
    function permit(address token, uint256 assets, uint256 deadline, uint8 v, bytes32 r, bytes32 s) external;

    function collectable(uint256 id, address account) external view returns (uint256 assets);

    function premiumOf(uint256 coverId, uint256 coverAssets) external view returns (uint256 premiumAssets);

    function poolIdOf(PoolTerms calldata terms) external pure returns (uint256 poolId);

    /// @notice The id of a pool that `openWithin` opens.
    function poolIdWithin(
        PoolTerms calldata terms,
        IEvidenceBacking bonds,
        uint16 maxBondPercent
    ) external pure returns (uint256 poolId);

    /// @notice Returns the sums insured of all open covers in this asset, of all pools together. No payment or limit depends on it.
    function insuredAssets(IERC20 asset) external view returns (uint256 assets);

    /// @notice Returns how much the pool can still insure, in all offers together.
    function leftOf(uint256 poolId) external view returns (uint256 assets);

    function poolOf(uint256 poolId) external view returns (PoolState memory);

    function coverOf(uint256 coverId) external view returns (CoverState memory);

    function products() external view returns (ICoverProducts);
}
