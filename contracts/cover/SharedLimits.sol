// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC1155} from "@openzeppelin/contracts/token/ERC1155/IERC1155.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";

import {AepId, Anchor, AnchorState, FeedId} from "../evidence/IEvidenceRegistry.sol";
import {IWindowHistory, Pack} from "../evidence/IWindowHistory.sol";
import {Checkpoints} from "./Checkpoints.sol";
import {FacilityAccount} from "./FacilityAccount.sol";
import {CoverLedger, CoverState, CoverStatus, ICoverPools, Offer, PoolState} from "./ICoverPools.sol";
import {Basket, Combine, ICoverProducts, Outcome, Part, Query} from "./ICoverProducts.sol";
import {AllotStage, GroupMember, GroupSeat, GroupState, ISharedLimits, MemberClaim} from "./ISharedLimits.sol";

/// @title The ledger of groups that share a limit
/// @dev The cover pays min(limit, sum of the claims), and the guarantees total at most the limit. So the cash always reaches for each
/// claim up to its guarantee, as long as nobody was credited more (INV-LIM-3). More is credited only once all claims are known, so
/// the order of calls and anchors has no effect (INV-LIM-4).
contract SharedLimits is ISharedLimits, ReentrancyGuardTransient {
    using SafeCast for uint256;
    using SafeERC20 for IERC20;

    uint256 private constant ONE = 1e18;
    /// @dev A group's basket states its limits in millionths of a token.
    uint256 private constant BASKET_UNITS = 1e6;
    uint256 private constant INDEX_MASK = type(uint16).max;

    /// @inheritdoc ISharedLimits
    ICoverPools public immutable pools;
    ICoverProducts private immutable _products;

    mapping(uint256 coverId => GroupState) private _groups;
    mapping(uint256 coverId => GroupSeat[]) private _seats;

    constructor(ICoverPools pools_) {
        (pools, _products) = (pools_, pools_.products());
    }

    /// @inheritdoc ISharedLimits
    function open(
        uint256 coverId,
        uint96 limitAssets,
        GroupMember[] calldata members
    ) external returns (address account) {
        GroupState storage group = _groups[coverId];
        PoolState memory pool = pools.poolOf(coverId & ~INDEX_MASK);
        if (msg.sender != pool.manager) revert Limits_NotManager(coverId, msg.sender);
        if (group.seller != address(0)) revert Limits_AlreadyOpen(coverId);
        Query memory query = pools.queryOf(coverId);
        if (query.countsDisputed) revert Limits_PaysDuringDispute(coverId);
        Basket memory basket = _products.basketOf(query.productId);
        if (basket.parts.length == 0 || basket.combine != Combine.Sum) revert Limits_NotSumBasket(coverId);
        if (limitAssets * BASKET_UNITS != basket.limit * 10 ** uint256(IERC20Metadata(address(pool.asset)).decimals()))
            revert Limits_NotWholeLimit(limitAssets, basket.limit);
        if (members.length != basket.parts.length) revert Limits_LengthMismatch(basket.parts.length, members.length);

        (group.asset, group.limitAssets, group.seller) = (pool.asset, limitAssets, msg.sender);
        account = address(new FacilityAccount{salt: bytes32(coverId)}());
        // no guarantee exceeds its member's own limit, even if the shared limit is above their sum
        uint256 limits = Math.max(_limitsOf(basket), basket.limit);
        for (uint256 i = 0; i < members.length; ++i) {
            _checkReceiver(members[i].account, account);
            GroupSeat storage seat = _seats[coverId].push();
            (seat.account, seat.premiumAssets) = (members[i].account, members[i].premiumAssets);
            seat.guaranteedAssets = uint96((uint256(limitAssets) * basket.parts[i].limit) / limits);
        }
        _seats[coverId].push().account = msg.sender;
        emit GroupOpened(coverId, msg.sender, account, limitAssets, members);
    }

    /// @inheritdoc ISharedLimits
    function join(uint256 coverId, uint256 seat) external nonReentrant {
        GroupState storage group = _group(coverId);
        if (seat >= _seats[coverId].length - 1) revert Limits_UnknownSeat(coverId, seat);
        GroupSeat storage member = _seats[coverId][seat];
        if (member.hasJoined) revert Limits_AlreadyJoined(coverId, seat);
        Offer memory offer = pools.coverOf(coverId).offer;
        uint256 until = Math.min(offer.from - offer.waitingSeconds, pools.poolOf(coverId & ~INDEX_MASK).endsAt);
        if (block.timestamp >= until) revert Limits_SalesEnded(coverId, until);
        _products.requireOnSale(offer.productId);
        uint256 held = _heldOf(coverId);
        if (held < group.limitAssets) revert Limits_NotHeld(coverId, held, group.limitAssets);

        member.hasJoined = true;
        emit MemberJoined(coverId, seat, member.account, msg.sender);
        group.asset.safeTransferFrom(msg.sender, group.seller, member.premiumAssets);
    }

    /// @inheritdoc ISharedLimits
    function allot(uint256 coverId, Pack[][] calldata histories) external nonReentrant returns (uint256 assets) {
        (AllotStage stage, MemberClaim[] memory claims) = claimsOf(coverId, histories);
        uint256 cash = _collectCash(coverId);
        emit Allotted(coverId, stage, cash, claims);

        assets = _creditClaims(coverId, claims, cash, true);
        if (stage != AllotStage.Guarantees) assets += _creditClaims(coverId, claims, cash - assets, false);
        if (stage == AllotStage.Remainder) {
            assets += _creditRefund(coverId, claims, cash - assets);
            _creditRemainder(coverId, cash - assets);
            assets = cash;
        }
        if (assets == 0) revert Limits_NothingToAllot(coverId);
        _groups[coverId].creditedAssets += assets.toUint128();
    }

    /// @inheritdoc ISharedLimits
    function collect(uint256 coverId, uint256 seat, address to) external nonReentrant returns (uint256 assets) {
        GroupState storage group = _group(coverId);
        if (seat >= _seats[coverId].length) revert Limits_UnknownSeat(coverId, seat);
        GroupSeat storage paid = _seats[coverId][seat];
        address holder = paid.hasJoined ? paid.account : group.seller;
        if (to != holder && msg.sender != holder) revert Limits_NotHolder(holder, msg.sender);
        address account = accountOf(coverId);
        _checkReceiver(to, account);
        assets = paid.creditedAssets - paid.collectedAssets;
        if (assets == 0) revert Limits_NothingToCollect(coverId, seat);

        paid.collectedAssets = paid.creditedAssets;
        group.collectedAssets += uint128(assets);
        emit SeatCollected(coverId, seat, to, assets);
        FacilityAccount(account).pay(group.asset, to, assets);
    }

    /// @inheritdoc ISharedLimits
    function groupOf(uint256 coverId) external view returns (GroupState memory) {
        return _groups[coverId];
    }

    /// @inheritdoc ISharedLimits
    function seatsOf(uint256 coverId) external view returns (GroupSeat[] memory) {
        return _seats[coverId];
    }

    /// @inheritdoc ISharedLimits
    function claimsOf(
        uint256 coverId,
        Pack[][] calldata histories
    ) public view returns (AllotStage stage, MemberClaim[] memory claims) {
        uint256 limitAssets = _group(coverId).limitAssets;
        Query memory query = pools.queryOf(coverId);
        Basket memory basket = _products.basketOf(query.productId);
        if (histories.length != basket.parts.length)
            revert Limits_LengthMismatch(basket.parts.length, histories.length);

        claims = new MemberClaim[](histories.length);
        stage = pools.coverOf(coverId).status == CoverStatus.Open ? AllotStage.Claims : AllotStage.Remainder;
        for (uint256 i = 0; i < claims.length; ++i) {
            Part memory part = basket.parts[i];
            (query.productId, query.from, query.to) = (part.productId, part.from, part.to);
            Outcome memory outcome = _products.outcomeOf(query, histories[i]);
            claims[i].aepId = outcome.readings[0].aepId;
            claims[i].claimAssets = (limitAssets * part.limit * outcome.payoutWad) / (basket.limit * ONE);
            claims[i].refundAssets = uint256(part.limit) * outcome.refundWad; // a weight, until `_priceRefunds`
            // A proof of false evidence can open a part of a closed cover again. Its cash then waits for the true reading.
            if (!outcome.isOver && stage != AllotStage.Guarantees) {
                bool isKnown = _hasClosingReading(query, histories[i]) && !_hasOpenPack(histories[i]);
                stage = isKnown ? AllotStage.Claims : AllotStage.Guarantees;
            }
        }
        _priceRefunds(coverId, claims, _limitsOf(basket));
    }

    /// @inheritdoc ISharedLimits
    function accountOf(uint256 coverId) public view returns (address) {
        return Create2.computeAddress(bytes32(coverId), keccak256(type(FacilityAccount).creationCode));
    }

    // ————————————————————————————————————————— credits —————————————————————————————————————————

    /// @dev Counts the balance, because anyone can make the pool pay the group, or repay it by a plain transfer (INV-LIM-1).
    function _collectCash(uint256 coverId) private returns (uint256) {
        GroupState storage group = _groups[coverId];
        address account = accountOf(coverId);
        if (pools.collectable(coverId, account) != 0) pools.collect(coverId, account, account);
        return group.asset.balanceOf(account) - (group.creditedAssets - group.collectedAssets);
    }

    function _creditClaims(
        uint256 coverId,
        MemberClaim[] memory claims,
        uint256 cash,
        bool isGuaranteeOnly
    ) private returns (uint256 assets) {
        GroupSeat[] storage seats = _seats[coverId];
        uint256[] memory lacking = new uint256[](claims.length);
        uint256 total;
        for (uint256 i = 0; i < lacking.length; ++i) {
            uint256 due = claims[i].claimAssets;
            if (isGuaranteeOnly) due = Math.min(due, seats[i].guaranteedAssets);
            total += lacking[i] = Math.saturatingSub(due, seats[i].claimedAssets);
        }
        for (uint256 i = 0; i < lacking.length; ++i) {
            uint256 part = _credit(coverId, i, _proRata(Math.min(cash, total), lacking[i], total));
            if (part != 0) seats[i].claimedAssets += uint128(part);
            assets += part;
        }
    }

    /// @dev Unmeasured members come first, and the seller gets the rest of the pool's refund (INV-LIM-6).
    function _creditRefund(
        uint256 coverId,
        MemberClaim[] memory claims,
        uint256 cash
    ) private returns (uint256 assets) {
        (uint256 premium, uint256 refundWad) = _refundOf(coverId);
        assets = Math.min(cash, Math.saturatingSub((premium * refundWad) / ONE, _groups[coverId].refundedAssets));
        if (assets == 0) return 0;
        _groups[coverId].refundedAssets += uint96(assets);

        GroupSeat[] storage seats = _seats[coverId];
        uint256[] memory lacking = new uint256[](claims.length);
        uint256 total;
        for (uint256 i = 0; i < lacking.length; ++i)
            total += lacking[i] = Math.saturatingSub(claims[i].refundAssets, seats[i].refundedAssets);
        uint256 rest = assets;
        for (uint256 i = 0; i <= lacking.length; ++i) {
            uint256 part = i == lacking.length ? rest : _proRata(Math.min(assets, total), lacking[i], total);
            if (part != 0) seats[i].refundedAssets += uint96(_credit(coverId, i, part));
            rest -= part;
        }
    }

    /// @dev The seller gets the base units that rounding leaves, so that all money can leave (INV-LIM-5).
    function _creditRemainder(uint256 coverId, uint256 cash) private {
        GroupSeat[] storage seats = _seats[coverId];
        uint256 members = seats.length - 1;
        uint256 total;
        for (uint256 i = 0; i < members; ++i) total += seats[i].premiumAssets;
        uint256 rest = cash;
        for (uint256 i = 0; i < members; ++i)
            rest -= _credit(coverId, i, _proRata(cash, seats[i].premiumAssets, total));
        _credit(coverId, members, rest);
    }

    /// @dev INV-LIM-2: nothing else writes a credit.
    /// @return `assets`
    function _credit(uint256 coverId, uint256 seat, uint256 assets) private returns (uint256) {
        if (assets == 0) return 0;
        _seats[coverId][seat].creditedAssets += assets.toUint128();
        emit SeatCredited(coverId, seat, assets);
        return assets;
    }

    // ————————————————————————————————————————— reading —————————————————————————————————————————

    /// @dev Returns whether the window that spans a part's whole period has a reading. With windows of a fixed length there is no
    /// such window: the last one says nothing about the others.
    /// @param query has the product and period of the part
    /// @param history is checked by `outcomeOf`
    function _hasClosingReading(Query memory query, Pack[] calldata history) private view returns (bool) {
        if (_products.windowsOf(query.productId).lengthSeconds != 0) return false;
        FeedId feedId = _products.productOf(query.productId).feedId;
        uint256 end = history.length;
        // the packs of fallbacks follow those of the product
        while (end != 0 && !_isClosingPack(query, feedId, history[end - 1])) --end;
        uint256 start = end;
        while (start != 0 && _isClosingPack(query, feedId, history[start - 1])) --start;
        if (start == end) return false;
        // It reverts while the window has no reading. A caller who starves it of gas only delays the step.
        try _products.progressOf(query, history[start:end]) returns (Outcome memory outcome) {
            return outcome.readings.length != 0 && AepId.unwrap(outcome.readings[0].aepId) != 0;
        } catch {
            return false;
        }
    }

    /// @dev An earlier window can pay more than a revised last one. A member must not keep its pack out by a dispute (INV-LIM-3).
    /// @param history has no open pack behind a marker
    function _hasOpenPack(Pack[] calldata history) private view returns (bool) {
        IWindowHistory registry = _products.registry();
        for (uint256 i = 0; i < history.length; ++i) {
            if (history[i].listedAt == Checkpoints.MARKER) continue;
            AnchorState state = registry.stateOf(history[i].aepId);
            if (state == AnchorState.Anchored || state == AnchorState.Disputed) return true;
        }
        return false;
    }

    function _isClosingPack(Query memory query, FeedId feedId, Pack calldata pack) private view returns (bool) {
        if (pack.listedAt == Checkpoints.MARKER) return false;
        (FeedId itsFeedId, Anchor memory anchor, ) = _products.registry().evidenceOf(pack.aepId);
        return FeedId.unwrap(itsFeedId) == FeedId.unwrap(feedId) && anchor.to == query.to;
    }

    /// @dev Turns each member's weight, its limit times its unmeasured share, into its refund.
    function _priceRefunds(uint256 coverId, MemberClaim[] memory claims, uint256 limits) private view {
        (uint256 premium, uint256 refundWad) = _refundOf(coverId);
        for (uint256 i = 0; i < claims.length; ++i) {
            uint256 share = refundWad == 0 ? 0 : (premium * claims[i].refundAssets) / (limits * ONE);
            claims[i].refundAssets = share == 0 ? 0 : Math.min(share, _seats[coverId][i].premiumAssets);
        }
    }

    /// @return premium what the seller paid for the group's part of the cover, without a sponsor's part
    /// @return refundWad the part of it that the pool has refunded
    function _refundOf(uint256 coverId) private view returns (uint256 premium, uint256 refundWad) {
        CoverState memory cover = pools.coverOf(coverId);
        CoverLedger memory ledger = pools.coverLedgerOf(coverId);
        premium = _proRata(cover.premiumAssets - ledger.subsidy.paidAssets, _heldOf(coverId), cover.soldAssets);
        return (premium, ledger.refundWad);
    }

    function _heldOf(uint256 coverId) private view returns (uint256) {
        return IERC1155(address(pools)).balanceOf(accountOf(coverId), coverId);
    }

    function _group(uint256 coverId) private view returns (GroupState storage group) {
        group = _groups[coverId];
        if (group.seller == address(0)) revert Limits_UnknownGroup(coverId);
    }

    function _checkReceiver(address to, address groupAccount) private view {
        if (to == address(0) || to == groupAccount || to == address(this)) revert Limits_BadReceiver(to);
    }

    function _limitsOf(Basket memory basket) private pure returns (uint256 total) {
        for (uint256 i = 0; i < basket.parts.length; ++i) total += basket.parts[i].limit;
    }

    /// @dev Rounds down.
    function _proRata(uint256 assets, uint256 weight, uint256 total) private pure returns (uint256) {
        return weight == 0 ? 0 : Math.mulDiv(assets, weight, total);
    }
}
