// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IAccessManaged} from "@openzeppelin/contracts/access/manager/IAccessManaged.sol";
import {IAccessManager} from "@openzeppelin/contracts/access/manager/IAccessManager.sol";
import {IERC1155} from "@openzeppelin/contracts/token/ERC1155/IERC1155.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {BitMaps} from "@openzeppelin/contracts/utils/structs/BitMaps.sol";

import {CoverStatus, ICoverPools} from "../cover/ICoverPools.sol";
import {IEvidenceHolds} from "../evidence/IEvidenceHolds.sol";
import {AepId, Anchor, AnchorFlags, AnchorState, FeedId, IEvidenceRegistry} from "../evidence/IEvidenceRegistry.sol";
import {Pack} from "../evidence/IWindowHistory.sol";
import {ICommonsInflow, InflowSource} from "../funding/commons/ICommonsInflow.sol";
import {IFalseEvidence} from "../interfaces/IFalseEvidence.sol";
import {Budget, BudgetId, IFeedFees} from "./IFeedFees.sol";
import {SignedReport} from "./IOperatorBonds.sol";
import {PoolCompensation} from "./PoolCompensation.sol";

/// @title Fees for the operators who sign a feed
contract FeedFees is IFeedFees {
    using SafeERC20 for IERC20;
    using BitMaps for BitMaps.BitMap;

    uint256 private constant UNIT_BPS = 10_000;
    /// @dev The last bits of the token ID of a pool's premium shares.
    uint256 private constant SHARES = type(uint16).max;
    uint256 private constant SIGNATURE_BYTES = 64;
    uint40 private constant DISPUTE_SECONDS = 28 days; // with its extension
    uint40 private constant MAX_PERIOD_SECONDS = 366 days;
    uint40 private constant FOR_EVER = type(uint40).max;
    uint8 private constant REPORTED_FLAGS = AnchorFlags.PROVISIONAL | AnchorFlags.REVISION;

    IEvidenceRegistry public immutable registry;
    ICommonsInflow public immutable commons;
    /// @inheritdoc IFeedFees
    uint256 public immutable commonsBps;
    /// @inheritdoc IFeedFees
    uint40 public immutable settleSeconds;

    /// @inheritdoc IFeedFees
    mapping(IERC20 asset => mapping(address account => uint256)) public dueOf;

    mapping(BudgetId => Budget) private _budgets;
    mapping(BudgetId => BitMaps.BitMap) private _paidPeriods;
    uint64 private _budgetCount;
    /// @inheritdoc IFeedFees
    mapping(address pools => mapping(uint256 coverId => BudgetId)) public coverBudget;
    mapping(BudgetId => bytes32) private _countedHashes;
    /// @dev All budgets and credited fees. The rest of the balance is premium that has no budget yet: anyone can make a pool send it.
    mapping(IERC20 asset => uint256) private _owed;

    /// @param claimSeconds how long the last fees can be paid after any dispute about them
    constructor(IEvidenceRegistry registry_, ICommonsInflow commons_, uint256 commonsBps_, uint40 claimSeconds) {
        if (commonsBps_ > UNIT_BPS) revert Fees_ShareAboveOne(commonsBps_);
        (registry, commons, commonsBps) = (registry_, commons_, commonsBps_);
        settleSeconds = registry_.challengeSeconds() + DISPUTE_SECONDS + claimSeconds;
    }

    /// @inheritdoc IFeedFees
    function open(
        FeedId feedId,
        IERC20 asset,
        uint128 feeAssets,
        uint40 periodSeconds,
        uint128 assets
    ) external returns (BudgetId budgetId) {
        if (feeAssets == 0 || periodSeconds == 0 || periodSeconds > MAX_PERIOD_SECONDS)
            revert Fees_OutOfRange(feeAssets, periodSeconds);
        budgetId = BudgetId.wrap(++_budgetCount);
        Budget storage budget = _budgets[budgetId];
        (budget.feedId, budget.asset, budget.feeAssets) = (feedId, asset, feeAssets);
        (budget.sponsor, budget.startsAt, budget.periodSeconds) = (msg.sender, uint40(block.timestamp), periodSeconds);
        budget.endsAt = FOR_EVER;
        emit BudgetOpened(budgetId, feedId, msg.sender, asset, feeAssets, periodSeconds);
        fund(budgetId, assets);
    }

    /// @inheritdoc IFeedFees
    function openForCover(address book, uint256 coverId, Pack[] calldata packs) external returns (BudgetId budgetId) {
        ICoverPools pools = _trustedPools(book);
        budgetId = coverBudget[address(pools)][coverId];
        if (BudgetId.unwrap(budgetId) != 0) revert Fees_AlreadyOpen(budgetId);
        budgetId = BudgetId.wrap(++_budgetCount);
        coverBudget[address(pools)][coverId] = budgetId;

        Budget storage budget = _budgets[budgetId];
        (budget.asset, budget.assets) = _collectPremium(pools, coverId);
        AepId[] memory counted = pools.products().countedPacks(pools.queryOf(coverId), packs);
        _countedHashes[budgetId] = keccak256(abi.encode(counted));
        if (counted.length != 0) budget.feeAssets = uint128(budget.assets / counted.length);
        budget.sponsor = address(commons);
        budget.startsAt = budget.endsAt = uint40(block.timestamp);
        emit CoverBudgetOpened(budgetId, address(pools), coverId, budget.asset, budget.assets, counted);
    }

    /// @inheritdoc IFeedFees
    function payForCover(BudgetId budgetId, AepId[] calldata counted, SignedReport[] calldata reports) external {
        if (keccak256(abi.encode(counted)) != _countedHashes[budgetId]) revert Fees_WrongList(budgetId);
        for (uint256 i = 0; i < reports.length; ++i) {
            _anchorOf(reports[i]);
            _credit(budgetId, reports[i], _usePlaces(budgetId, counted, reports[i].aepId));
        }
    }

    /// @inheritdoc IFeedFees
    function giveNotice(BudgetId budgetId) external {
        Budget storage budget = _open(budgetId);
        if (msg.sender != budget.sponsor) revert Fees_NotSponsor(budgetId, budget.sponsor);
        uint40 endsAt = uint40(block.timestamp) + budget.periodSeconds;
        budget.endsAt = endsAt;
        emit BudgetNoticeGiven(budgetId, endsAt, endsAt + settleSeconds);
    }

    /// @inheritdoc IFeedFees
    function takeBack(BudgetId budgetId) external returns (uint128 assets) {
        Budget storage budget = _budgets[budgetId];
        uint256 freeAt = uint256(budget.endsAt) + settleSeconds;
        if (block.timestamp < freeAt) revert Fees_NotFree(budgetId, freeAt);
        assets = budget.assets;
        if (assets == 0) revert Fees_NothingLeft(budgetId);
        budget.assets = 0;
        emit BudgetReturned(budgetId, budget.sponsor, assets);
        if (budget.periodSeconds == 0) {
            dueOf[budget.asset][address(commons)] += assets;
        } else {
            _owed[budget.asset] -= assets;
            budget.asset.safeTransfer(budget.sponsor, assets);
        }
    }

    /// @inheritdoc IFeedFees
    function pay(BudgetId budgetId, SignedReport calldata report) external {
        Budget storage budget = _budgets[budgetId];
        Anchor memory anchor = _anchorOf(report);
        if (budget.periodSeconds == 0 || FeedId.unwrap(report.feedId) != FeedId.unwrap(budget.feedId))
            revert Fees_OtherFeed(budgetId, report.feedId);
        _usePeriod(budgetId, budget, anchor.to);
        _credit(budgetId, report, 1);
    }

    /// @inheritdoc IFeedFees
    function withdraw(IERC20 asset, address account) external returns (uint256 assets) {
        assets = dueOf[asset][account];
        if (assets == 0) revert Fees_NothingDue(asset, account);
        dueOf[asset][account] = 0;
        _owed[asset] -= assets;
        emit FeesWithdrawn(asset, account, assets);
        if (account == address(commons)) {
            asset.forceApprove(account, assets);
            commons.deposit(asset, assets, InflowSource.Fee, bytes32(uint256(uint160(address(this)))));
        } else {
            asset.safeTransfer(account, assets);
        }
    }

    /// @inheritdoc IFeedFees
    function budgetOf(BudgetId budgetId) external view returns (Budget memory) {
        return _budgets[budgetId];
    }

    /// @inheritdoc IFeedFees
    function isPaid(BudgetId budgetId, uint256 period) external view returns (bool) {
        return _paidPeriods[budgetId].get(period);
    }

    /// @inheritdoc IFeedFees
    function fund(BudgetId budgetId, uint128 assets) public {
        Budget storage budget = _open(budgetId);
        IERC20 asset = budget.asset;
        budget.assets += assets;
        _owed[asset] += assets;
        emit BudgetFunded(budgetId, msg.sender, assets);
        uint256 before = asset.balanceOf(address(this));
        asset.safeTransferFrom(msg.sender, address(this), assets);
        uint256 received = asset.balanceOf(address(this)) - before;
        if (received != assets) revert Fees_TransferMismatch(asset, assets, received);
    }

    function _credit(BudgetId budgetId, SignedReport calldata report, uint128 windows) private {
        Budget storage budget = _budgets[budgetId];
        uint128 feeAssets = budget.feeAssets * windows;
        if (budget.assets < feeAssets) revert Fees_BudgetSpent(budgetId, budget.assets, feeAssets);
        budget.assets -= feeAssets;

        address[] memory signers = _signersOf(report);
        uint256 each = (feeAssets - (feeAssets * commonsBps) / UNIT_BPS) / signers.length;
        uint256 rest = feeAssets - each * signers.length;
        mapping(address account => uint256) storage due = dueOf[budget.asset];
        for (uint256 i = 0; i < signers.length; ++i) due[signers[i]] += each;
        due[address(commons)] += rest;
        emit FeePaid(budgetId, report.aepId, signers, each, rest);
    }

    /// @dev This contract refuses transfers of shares, so it has held its own since the pool was opened.
    function _collectPremium(ICoverPools pools, uint256 coverId) private returns (IERC20 asset, uint128 assets) {
        (uint256 poolId, uint256 sharesId) = (coverId & ~SHARES, coverId | SHARES);
        uint256 earned = pools.sharedPremium(coverId) * IERC1155(address(pools)).balanceOf(address(this), sharesId);
        if (earned == 0 || pools.coverOf(coverId).status == CoverStatus.Open) revert Fees_NoPremium(coverId);
        earned /= pools.poolLedgerOf(poolId).shareBps;
        asset = pools.poolOf(poolId).asset;
        if (pools.collectable(sharesId, address(this)) != 0) pools.collect(sharesId, address(this), address(this));
        // INV-POOL-23: each collection rounds down, and no other budget makes up for that
        assets = SafeCast.toUint128(Math.min(earned, asset.balanceOf(address(this)) - _owed[asset]));
        _owed[asset] += assets;
    }

    /// @dev A stranger's contract could claim the premium that has no budget yet.
    function _trustedPools(address book) private view returns (ICoverPools pools) {
        pools = PoolCompensation(book).pools();
        IFalseEvidence bonds = pools.products().bonds();
        (bool provesLies, ) = IAccessManager(IAccessManaged(address(registry)).authority()).canCall(
            address(bonds),
            address(registry),
            IEvidenceRegistry.voidMisstated.selector
        );
        if (!provesLies || !bonds.isBook(book)) revert Fees_UnknownBook(book);
    }

    /// @param counted at most 400
    function _usePlaces(BudgetId budgetId, AepId[] calldata counted, AepId aepId) private returns (uint128 places) {
        BitMaps.BitMap storage paid = _paidPeriods[budgetId];
        for (uint256 i = 0; i < counted.length; ++i) {
            if (AepId.unwrap(counted[i]) != AepId.unwrap(aepId) || paid.get(i)) continue;
            paid.set(i);
            ++places;
        }
        if (places == 0) revert Fees_NotCounted(budgetId, aepId);
    }

    /// @dev INV-ST-14: one window for each period, in any order, because disputes delay some.
    function _usePeriod(BudgetId budgetId, Budget storage budget, uint256 windowEndsAt) private {
        uint256 startsAt = budget.startsAt;
        if (windowEndsAt < startsAt || windowEndsAt > budget.endsAt) revert Fees_NotCovered(budgetId, windowEndsAt);
        uint256 period = (windowEndsAt - startsAt) / budget.periodSeconds;
        BitMaps.BitMap storage paid = _paidPeriods[budgetId];
        if (paid.get(period)) revert Fees_AlreadyPaid(budgetId, period);
        paid.set(period);
    }

    function _open(BudgetId budgetId) private view returns (Budget storage budget) {
        budget = _budgets[budgetId];
        if (budget.endsAt != FOR_EVER) revert Fees_NotOpen(budgetId);
    }

    /// @dev The anchor of exactly this report, if its evidence counts.
    function _anchorOf(SignedReport calldata report) private view returns (Anchor memory anchor) {
        FeedId feedId;
        AnchorState state;
        (feedId, anchor, state) = registry.evidenceOf(report.aepId);
        bytes memory reported = abi.encodePacked(
            anchor.value,
            anchor.from,
            anchor.to,
            anchor.sequence,
            anchor.eql,
            anchor.flags & REPORTED_FLAGS
        );
        if (FeedId.unwrap(feedId) != FeedId.unwrap(report.feedId) || bytes24(reported) != bytes24(report.header))
            revert Fees_NotAnchored(report.aepId);
        if (state != AnchorState.Final && state != AnchorState.Upheld) revert Fees_NotFinal(report.aepId, state);
    }

    /// @dev INV-ST-15: exactly a quorum of the committee, as the registry demands. It has at most 31 operators.
    function _signersOf(SignedReport calldata report) private view returns (address[] memory signers) {
        (address[] memory operators, uint256 quorum) = _committeeOf(report);
        bytes32 digest = registry.reportDigest(report.feedId, report.aepId, report.receiptsRoot, report.header);
        uint256 bits = uint32(uint256(report.header)) & ((1 << operators.length) - 1);
        uint256 given = report.signatures.length / SIGNATURE_BYTES;
        signers = new address[](quorum);
        uint256 count;
        for (uint256 i = 0; i < operators.length; ++i) {
            if ((bits >> i) & 1 == 0) continue;
            if (count == quorum || count == given) revert Fees_QuorumMissed(count, quorum);
            bytes calldata one = report.signatures[count * SIGNATURE_BYTES:(count + 1) * SIGNATURE_BYTES];
            address signer = ECDSA.recover(digest, bytes32(one[:32]), bytes32(one[32:]));
            if (signer != operators[i]) revert Fees_WrongSigner(signer, operators[i]);
            signers[count++] = signer;
        }
        if (count != quorum) revert Fees_QuorumMissed(count, quorum);
    }

    /// @dev A committee that has ended could sign the report of its successor.
    function _committeeOf(
        SignedReport calldata report
    ) private view returns (address[] memory operators, uint256 quorum) {
        uint32 configVersion = uint32(uint256(report.header) >> 32);
        if (configVersion != IEvidenceHolds(address(registry)).timeline(report.aepId).configVersion)
            revert Fees_OtherCommittee(configVersion);
        (operators, quorum, , ) = registry.configuration(configVersion);
    }
}
