// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";

import {ICommonsInflow, InflowSource} from "../../funding/commons/ICommonsInflow.sol";
import {DistributionTerms, Entry, IDistribution, LATE_CLAIM_SECONDS} from "./IDistribution.sol";
import {Inbox} from "./Inbox.sol";
import {Parts} from "./Parts.sol";
import {SumNode, SumTree} from "./SumTree.sol";

/// @title Shares payouts among the entries of a fixed list
/// @dev All distributions of a factory share the code of one.
///
/// Each payment belongs to a period. Claims on period `n` end at `claimsEndAt + n · LATE_CLAIM_SECONDS`, and a payment joins the first
/// period that leaves more than LATE_CLAIM_SECONDS. So at most two periods are open, and no payment moves the end of another.
contract Distribution is IDistribution, ReentrancyGuardTransient {
    using SafeCast for uint256;

    struct Collected {
        // 16 + 4 bytes; both only grow
        uint128 assets;
        uint32 payments;
    }

    struct LatePeriod {
        // 16 + 16 bytes
        uint128 assets;
        uint128 paidAssets;
    }

    /// @dev The open periods, as ranges of `collected.assets`: the older is [start, middle), the newer [middle, end).
    struct Open {
        uint256 newer; // its number; 0 while no payment is late, and then the older range has all
        uint256 start;
        uint256 middle;
        uint256 end;
        uint256 payments;
    }

    /// @inheritdoc IDistribution
    ICommonsInflow public immutable commons;
    address private immutable FACTORY = msg.sender;
    address private immutable SELF = address(this);
    IERC20 private immutable ASSET;
    SumNode private immutable ROOT;
    uint8 private immutable DEPTH;
    uint40 private immutable CLAIMS_END_AT;

    /// @inheritdoc IDistribution
    Collected public collected;
    /// @dev `collected.assets` after each payment.
    mapping(uint256 payment => uint256) private _collectedWith;
    /// @dev The payment up to which each place was paid: 32 bits a place, 8 places a word.
    mapping(uint256 word => uint256) private _paidUpTo;
    /// @dev From period 1 on. Period 0 needs no books: nothing is sent to the commons while it is open.
    mapping(uint256 period => LatePeriod) private _late;

    constructor(ICommonsInflow commons_, DistributionTerms memory terms_) {
        commons = commons_;
        (ASSET, ROOT, DEPTH, CLAIMS_END_AT) = (terms_.asset, terms_.root, terms_.depth, terms_.claimsEndAt);
        new Inbox();
    }

    /// @notice Makes the holder of a distribution that shares this code. Its factory calls this when it opens the distribution.
    function initialize() external {
        if (msg.sender != FACTORY) revert Distributions_NotFactory(msg.sender);
        new Inbox();
    }

    /// @inheritdoc IDistribution
    function collect() external nonReentrant returns (uint256 assets) {
        DistributionTerms memory terms_ = terms();
        IERC20 asset = terms_.asset;
        uint256 before = asset.balanceOf(address(this));
        Inbox(holder()).empty(asset);
        assets = asset.balanceOf(address(this)) - before;
        if (assets == 0) revert Distributions_NothingToCollect();
        Collected memory now_ = collected;
        now_.assets = (now_.assets + assets).toUint128();
        _collectedWith[++now_.payments] = now_.assets;
        collected = now_;
        uint256 period = _currentPeriod(terms_);
        if (period != 0) _late[period].assets += assets.toUint128();
        emit PaymentCollected(now_.payments, assets);
    }

    /// @inheritdoc IDistribution
    function claim(
        uint256 first,
        Entry[] calldata entries,
        SumNode[] calldata proof
    ) external nonReentrant returns (uint256 paidAssets) {
        DistributionTerms memory terms_ = terms();
        Open memory open = _open(terms_);
        if (block.timestamp >= terms_.claimsEndAt && open.start == open.end)
            revert Distributions_Ended(terms_.claimsEndAt);
        _requireInList(terms_, first, entries, proof);
        uint256 newerAssets = 0;
        for (uint256 i = 0; i < entries.length; ++i) {
            (uint256 older, uint256 newer) = _pay(terms_, first + i, entries[i], open);
            paidAssets += older + newer;
            newerAssets += newer;
        }
        if (paidAssets == 0) revert Distributions_NothingPaid(first, entries.length);
        if (open.newer > 0) _late[open.newer].paidAssets += newerAssets.toUint128();
        if (open.newer > 1) _late[open.newer - 1].paidAssets += (paidAssets - newerAssets).toUint128();
    }

    /// @inheritdoc IDistribution
    /// @dev INV-DIST-4, INV-DIST-5: the holder keeps the list's asset, whose time starts only when it is collected.
    function sendRest(IERC20 token) external nonReentrant returns (uint256 assets) {
        DistributionTerms memory terms_ = terms();
        if (block.timestamp < terms_.claimsEndAt) revert Distributions_NotEnded(terms_.claimsEndAt);
        IERC20 asset = terms_.asset;
        if (address(token) == address(asset)) return _sendToCommons(token, _restAssets(terms_));

        // Some tokens have a second address. It must not move the asset.
        address inbox = holder();
        (uint256 own, uint256 waiting) = (asset.balanceOf(address(this)), asset.balanceOf(inbox));
        Inbox(inbox).empty(token);
        assets = _sendToCommons(token, token.balanceOf(address(this)));
        if (asset.balanceOf(address(this)) < own || asset.balanceOf(inbox) < waiting)
            revert Distributions_SameAsset(token);
    }

    /// @inheritdoc IDistribution
    function dueOf(uint256 place, uint64 weight) external view returns (uint256) {
        DistributionTerms memory terms_ = terms();
        (uint256 word, uint256 shift) = _cellOf(place);
        (uint256 older, uint256 newer) = _dueOf(terms_, weight, uint32(_paidUpTo[word] >> shift), _open(terms_));
        return older + newer;
    }

    /// @inheritdoc IDistribution
    function claimWindow() external view returns (uint256 openAssets, uint256 restAssets, uint256 endsAt) {
        DistributionTerms memory terms_ = terms();
        Open memory open = _open(terms_);
        openAssets = open.end - open.start;
        endsAt = terms_.claimsEndAt;
        if (block.timestamp >= endsAt) restAssets = _restAssets(terms_);
        if (open.newer == 0 || openAssets == 0) return (openAssets, restAssets, endsAt);
        endsAt += (open.start < open.middle ? open.newer - 1 : open.newer) * LATE_CLAIM_SECONDS;
    }

    /// @inheritdoc IDistribution
    /// @dev A contract that shares this code has its terms behind the 45 bytes that call it.
    function terms() public view returns (DistributionTerms memory) {
        if (address(this) != SELF) return abi.decode(Clones.fetchCloneArgs(address(this)), (DistributionTerms));
        return DistributionTerms({asset: ASSET, root: ROOT, depth: DEPTH, claimsEndAt: CLAIMS_END_AT});
    }

    /// @inheritdoc IDistribution
    /// @dev The first contract that the distribution creates: keccak256(rlp([distribution, 1])).
    function holder() public view returns (address) {
        return address(uint160(uint256(keccak256(abi.encodePacked(hex"d694", address(this), hex"01")))));
    }

    function _requireInList(
        DistributionTerms memory terms_,
        uint256 first,
        Entry[] calldata entries,
        SumNode[] calldata proof
    ) private pure {
        SumNode[] memory nodes = new SumNode[](entries.length);
        for (uint256 i = 0; i < entries.length; ++i) {
            Entry calldata entry = entries[i];
            nodes[i] = SumTree.leafOf(entry.account, entry.salt, entry.weight);
        }
        SumNode root = SumTree.rootOf(nodes, first, proof, terms_.depth);
        if (SumNode.unwrap(root) != SumNode.unwrap(terms_.root)) revert Distributions_NotInList(first, entries.length);
    }

    function _pay(
        DistributionTerms memory terms_,
        uint256 place,
        Entry calldata entry,
        Open memory open
    ) private returns (uint256 older, uint256 newer) {
        (uint256 word, uint256 shift) = _cellOf(place);
        uint256 cells = _paidUpTo[word];
        uint256 seen = uint32(cells >> shift);
        if (seen == open.payments) return (0, 0);
        (older, newer) = _dueOf(terms_, entry.weight, seen, open);
        if (older + newer == 0) return (0, 0);
        _paidUpTo[word] = cells + ((open.payments - seen) << shift); // on top of `seen`
        if (SafeERC20.trySafeTransfer(terms_.asset, entry.account, older + newer)) return (older, newer);
        _paidUpTo[word] = cells;
        emit EntryRefused(place, entry.account, older + newer);
        return (0, 0);
    }

    function _sendToCommons(IERC20 token, uint256 assets) private returns (uint256) {
        emit RestSent(token, assets);
        SafeERC20.forceApprove(token, address(commons), assets);
        commons.deposit(token, assets, InflowSource.Leftover, bytes32(uint256(uint160(address(this)))));
        return assets;
    }

    /// @dev The period that a payment joins now.
    function _currentPeriod(DistributionTerms memory terms_) private view returns (uint256) {
        uint256 earliestEnd = block.timestamp + LATE_CLAIM_SECONDS;
        return earliestEnd < terms_.claimsEndAt ? 0 : (earliestEnd - terms_.claimsEndAt) / LATE_CLAIM_SECONDS + 1;
    }

    function _open(DistributionTerms memory terms_) private view returns (Open memory open) {
        (open.end, open.payments) = (collected.assets, collected.payments);
        open.newer = _currentPeriod(terms_);
        open.middle = open.newer > 0 ? open.end - _late[open.newer].assets : open.end;
        if (open.newer > 1) open.start = open.middle - _late[open.newer - 1].assets;
    }

    /// @dev The balance that no open period needs. Only from `claimsEndAt` on, when both open periods are late ones.
    function _restAssets(DistributionTerms memory terms_) private view returns (uint256) {
        uint256 period = _currentPeriod(terms_);
        (LatePeriod memory older, LatePeriod memory newer) = (_late[period - 1], _late[period]);
        uint256 kept = uint256(older.assets - older.paidAssets) + (newer.assets - newer.paidAssets);
        return Math.saturatingSub(terms_.asset.balanceOf(address(this)), kept);
    }

    /// @dev INV-DIST-1. Each period is shared on its own, so its claims never need the money of another.
    /// No payment is numbered 0: what was collected with it is 0.
    function _dueOf(
        DistributionTerms memory terms_,
        uint256 weight,
        uint256 seen,
        Open memory open
    ) private view returns (uint256 older, uint256 newer) {
        uint256 totalWeight = SumTree.weightOf(terms_.root);
        uint256 paidTo = seen == 0 ? 0 : _collectedWith[seen];
        older = _dueIn(open.start, open.middle, paidTo, weight, totalWeight);
        if (open.middle < open.end) newer = _dueIn(open.middle, open.end, paidTo, weight, totalWeight);
    }

    function _dueIn(
        uint256 start,
        uint256 end,
        uint256 paidTo,
        uint256 weight,
        uint256 totalWeight
    ) private pure returns (uint256) {
        if (paidTo >= end || start == end) return 0;
        if (paidTo <= start) return Parts.partOf(end - start, weight, totalWeight);
        return Parts.dueOf(end - start, paidTo - start, weight, totalWeight);
    }

    function _cellOf(uint256 place) private pure returns (uint256 word, uint256 shift) {
        return (place >> 3, (place & 7) << 5);
    }
}
