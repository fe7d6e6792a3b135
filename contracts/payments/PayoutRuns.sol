// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Multicall} from "@openzeppelin/contracts/utils/Multicall.sol";

import {ICoverPools} from "../cover/ICoverPools.sol";
import {Anchor, AnchorState, FeedId, IEvidenceRegistry} from "../evidence/IEvidenceRegistry.sol";
import {ICommonsInflow} from "../funding/commons/ICommonsInflow.sol";
import {AccountSignature} from "../safety/AccountSignature.sol";
import {FiatAccounts} from "./FiatAccounts.sol";
import {GroupCovers} from "./GroupCovers.sol";
import {RecipientId} from "./IFiatAccounts.sol";
import {SumRoot} from "./IGroupCovers.sol";
import {IPayoutRuns, Run, RunId, RunProgress, RunState, Source, Verdict, VerdictProof} from "./IPayoutRuns.sol";

/// @title Payouts to any number of bank accounts and phones, as one order
contract PayoutRuns is IPayoutRuns, GroupCovers, EIP712, Multicall {
    /// @inheritdoc IPayoutRuns
    /// @dev This period and the next three are those of FiatOrders, which gives the reasons.
    uint40 public constant RETURN_SECONDS = 90 days;
    uint40 private constant MAX_SECONDS = 90 days;
    uint40 private constant SILENT_SECONDS = 30 days;
    uint40 private constant REPORTED_SECONDS = 90 days;
    bytes32 private constant RUN_TYPEHASH = keccak256(
        "Run(address initiator,address approver,address provider,address asset,uint128 assets,uint128 amount,bytes3 currency,bytes32 rail,uint32 count,bytes32 lines,bytes32 sources,uint40 sendBy,uint40 answerBy)"
    );

    /// @inheritdoc IPayoutRuns
    IEvidenceRegistry public immutable registry;

    /// @inheritdoc IPayoutRuns
    mapping(RecipientId sourceId => mapping(IERC20 asset => RunId)) public lastRunOf;
    mapping(RunId runId => RunProgress) private _progress;
    mapping(RunId runId => mapping(bytes32 hash => bool)) private _isGivenBack;

    constructor(
        IEvidenceRegistry registry_,
        ICommonsInflow commons_,
        ICoverPools pools_
    ) FiatAccounts(commons_) GroupCovers(pools_) EIP712("Nexus Payout Runs", "1") {
        registry = registry_;
    }

    /// @inheritdoc IPayoutRuns
    function open(
        Run calldata run,
        Source[] calldata sources,
        bytes calldata initiatorSignature,
        bytes calldata approverSignature
    ) external nonReentrant returns (RunId runId) {
        runId = runIdOf(run);
        RunProgress storage progress = _inState(runId, RunState.None);
        _requireSound(run, keccak256(abi.encode(sources)));
        _requireSigned(run.initiator, runId, initiatorSignature);
        if (msg.sender != run.approver) _requireSigned(run.approver, runId, approverSignature);
        uint256 assets;
        for (uint256 i; i < sources.length; ++i) assets += _draw(run, runId, sources[i]);
        if (assets != run.assets) revert Runs_TotalsDiffer(assets, run.assets);
        // only now: a token that calls back must not find a run whose escrow is incomplete
        (progress.state, progress.heldAssets) = (RunState.Open, run.assets);
        emit RunOpened(runId, run.approver, run.provider, run, sources);
    }

    /// @inheritdoc IPayoutRuns
    function take(Run calldata run) external {
        RunId runId = runIdOf(run);
        RunProgress storage progress = _inState(runId, RunState.Open);
        _requireProvider(run);
        if (block.timestamp >= run.sendBy) revert Runs_TooLate(runId, run.sendBy);
        _take(run.asset, run.provider, run.assets);
        progress.state = RunState.Taken;
        progress.heldAssets += run.assets;
        emit RunTaken(runId);
    }

    /// @inheritdoc IPayoutRuns
    function report(Run calldata run, uint128 paidAssets) external {
        (RunId runId, RunProgress storage progress) = _load(run);
        _requireProvider(run);
        if (progress.isPastDeadline) revert Runs_TooLate(runId, run.answerBy);
        progress.reportedAssets = _min(_excess(paidAssets, progress.paidAssets), _openOf(run, progress));
        emit RunReported(runId, paidAssets);
    }

    /// @inheritdoc IPayoutRuns
    function giveBack(
        Run calldata run,
        SumRoot calldata lines,
        uint128 reversedAssets,
        uint128 returnedBefore
    ) external {
        (RunId runId, RunProgress storage progress) = _load(run);
        _requireProvider(run);
        if (lines.total == 0 || lines.count == 0) revert Runs_EmptyList(lines.hash);
        if (_isGivenBack[runId][lines.hash]) revert Runs_AlreadyReturned(runId, lines.hash);
        if (returnedBefore != progress.returnedAssets)
            revert Runs_ReturnsChanged(runId, progress.returnedAssets, returnedBefore);
        uint128 left = run.assets - returnedBefore;
        if (lines.total > left) revert Runs_ReturnTooLarge(runId, lines.total, left);

        _isGivenBack[runId][lines.hash] = true;
        emit LinesReturned(runId, lines);
        // INV-RUN-9: it makes no debt. If a provider could, it would owe a friend and pay that debt first.
        uint128 missing = _excess(lines.total, progress.heldAssets);
        _take(run.asset, run.provider, missing);
        progress.heldAssets += missing;
        _return(run, runId, lines.total);
        progress.paidAssets = _min(_excess(progress.paidAssets, _min(reversedAssets, lines.total)), left - lines.total);
        _settle(run, runId);
    }

    /// @inheritdoc IPayoutRuns
    /// @dev INV-RUN-7. No pack's window ends in the future, so the committee can always follow a false verdict with a later one.
    function answer(Run calldata run, Verdict calldata verdict, VerdictProof calldata said) external {
        (RunId runId, RunProgress storage progress) = _load(run);
        Anchor memory anchor = _requireFinal(runId, run.provider, abi.encode(runId, verdict), said);
        if (
            anchor.to < progress.observedAt ||
            (anchor.to == progress.observedAt && anchor.sequence <= progress.sequence)
        ) revert Runs_VerdictTooOld(runId, progress.observedAt, progress.sequence);
        (progress.observedAt, progress.sequence) = (anchor.to, anchor.sequence);
        emit RunAnswered(runId, said.aepId, verdict);
        _apply(run, runId, verdict);
        _settle(run, runId);
    }

    /// @inheritdoc IPayoutRuns
    /// @dev INV-RUN-10
    function abandon(Run calldata run) external {
        RunId runId = runIdOf(run);
        RunProgress storage progress = _progress[runId];
        uint256 from = abandonableAt(run);
        bool isUntaken = progress.state == RunState.Open;
        if (isUntaken) progress.state = RunState.Cancelled;
        else _load(run);
        if (block.timestamp < from && !(isUntaken && msg.sender == run.provider)) revert Runs_TooEarly(runId, from);
        uint128 assets = _openOf(run, progress);
        if (assets == 0 && (progress.isAbandoned || progress.returnedAssets == 0)) revert Runs_NothingOpen(runId);
        progress.isAbandoned = true;
        emit RunAbandoned(runId, assets);
        _return(run, runId, assets);
        _settle(run, runId);
    }

    /// @inheritdoc IPayoutRuns
    function takeBond(Run calldata run) external {
        uint128 held = _progress[runIdOf(run)].heldAssets;
        (RunId runId, RunProgress storage progress) = _load(run);
        if (progress.heldAssets == held) revert Runs_NotSilent(runId, run.answerBy);
    }

    /// @inheritdoc IPayoutRuns
    function releaseBond(Run calldata run) external {
        (RunId runId, RunProgress storage progress) = _load(run);
        (uint128 held, uint128 openAssets) = (progress.heldAssets, _openOf(run, progress));
        if (held == 0) revert Runs_NoBond(runId);
        if (openAssets != 0) revert Runs_StillOpen(runId, openAssets);
        if (block.timestamp < progress.releaseAt) revert Runs_TooEarly(runId, progress.releaseAt);
        progress.heldAssets = 0;
        balanceOf[run.asset][run.provider] += held;
        emit RunBondReleased(runId, held);
    }

    /// @inheritdoc IPayoutRuns
    function repay(Run calldata run) external returns (uint256 assets) {
        (RunId runId, RunProgress storage progress) = _load(run);
        uint128 debt = progress.debtAssets;
        _settle(run, runId);
        assets = debt - progress.debtAssets;
        if (assets == 0) revert Runs_NothingToRepay(runId, debt);
    }

    /// @inheritdoc IPayoutRuns
    function progressOf(RunId runId) external view returns (RunProgress memory) {
        return _progress[runId];
    }

    /// @inheritdoc IPayoutRuns
    function abandonableAt(Run calldata run) public view returns (uint256) {
        RunProgress storage progress = _progress[runIdOf(run)];
        if (progress.state != RunState.Taken) return run.sendBy;
        bool isReported = progress.wasReported || progress.reportedAssets != 0;
        uint40 wait = isReported ? REPORTED_SECONDS : SILENT_SECONDS;
        return Math.max(run.answerBy + wait, progress.reopenedAt + SILENT_SECONDS);
    }

    /// @inheritdoc IPayoutRuns
    function runIdOf(Run calldata run) public view returns (RunId) {
        return RunId.wrap(_hashTypedDataV4(keccak256(abi.encode(RUN_TYPEHASH, run))));
    }

    /// @inheritdoc IPayoutRuns
    function feedOf(address provider) public view returns (FeedId) {
        return FeedId.wrap(keccak256(abi.encode("Nexus fiat answers", block.chainid, address(this), provider)));
    }

    /// @dev INV-RUN-5. A run cannot name a source twice: the second would have to name this run, whose ID depends on it.
    function _draw(Run calldata run, RunId runId, Source calldata source) private returns (uint256) {
        (RecipientId id, IERC20 asset) = (_idOf(run.initiator, run.approver, source.id), run.asset);
        RunId last = lastRunOf[id][asset];
        if (RunId.unwrap(last) != RunId.unwrap(source.previous)) revert Runs_NotLastRun(id, source.previous, last);
        lastRunOf[id][asset] = runId;

        uint256 cover;
        if (source.coverId != 0) {
            _collectCover(id, source.coverId);
            cover = _coverOf(id, source.coverId);
        }
        if (cover != source.coverAssets) revert Runs_OtherCover(id, cover, source.coverAssets);
        _collect(id, asset);
        uint256 owed = owedOf[id][asset];
        if (owed < source.assets) revert Runs_TooLittleOwed(id, owed, source.assets);
        uint256 received = owed + spentOf[id][asset];
        if (received < source.receivedAssets) revert Runs_TooLittleReceived(id, received, source.receivedAssets);
        _spend(id, asset, source.assets);
        return source.assets;
    }

    /// @dev Every call on a taken run begins with it, so silence until `answerBy` costs the same whoever calls first (INV-RUN-8).
    function _load(Run calldata run) private returns (RunId runId, RunProgress storage progress) {
        runId = runIdOf(run);
        progress = _inState(runId, RunState.Taken);
        if (progress.isPastDeadline || block.timestamp < run.answerBy) return (runId, progress);
        (progress.isPastDeadline, progress.wasReported) = (true, progress.reportedAssets != 0);
        _loseBond(run, runId, _openOf(run, progress) - progress.reportedAssets);
    }

    function _apply(Run calldata run, RunId runId, Verdict calldata verdict) private {
        RunProgress storage progress = _progress[runId];
        uint128 openBefore = _openOf(run, progress);
        uint128 returned = _excess(_min(verdict.returnedAssets, run.assets), progress.returnedAssets);
        _return(run, runId, returned);
        uint128 paid = _min(verdict.paidAssets, run.assets - progress.returnedAssets);
        uint128 confirmed = _excess(paid, progress.paidAssets);
        if (paid < progress.paidAssets) progress.reopenedAt = uint40(block.timestamp);
        progress.paidAssets = paid;
        uint128 openAssets = _openOf(run, progress);
        // a confirmation beside an equal reversal shows only in the open assets
        if (confirmed != 0 || openAssets < openBefore) progress.releaseAt = uint40(block.timestamp) + RETURN_SECONDS;

        // INV-RUN-8: a report is false as far as lines were denied and the open ones cannot make it true
        uint128 denied = _min(_excess(verdict.deniedAssets, progress.deniedAssets), returned);
        progress.deniedAssets = verdict.deniedAssets;
        // what has left the open assets and was not denied is confirmed
        progress.reportedAssets = _excess(progress.reportedAssets, _excess(_excess(openBefore, openAssets), denied));
        _loseBond(run, runId, _min(denied, _excess(progress.reportedAssets, openAssets)));
    }

    /// @dev INV-RUN-6: the money comes from what the run holds. Once its bond is released, it is a debt (INV-RUN-9).
    function _return(Run calldata run, RunId runId, uint128 assets) private {
        RunProgress storage progress = _progress[runId];
        uint128 funded = _min(assets, progress.heldAssets);
        progress.returnedAssets += assets;
        progress.heldAssets -= funded;
        _creditReturns(run, runId, funded);
        progress.debtAssets += assets - funded;
        debtOf[run.asset][run.provider] += assets - funded;
    }

    /// @dev Ends each change of the totals: the provider gets what the run need not hold, and pays the run's debt.
    function _settle(Run calldata run, RunId runId) private {
        RunProgress storage progress = _progress[runId];
        uint128 openAssets = _openOf(run, progress);
        progress.reportedAssets = _min(progress.reportedAssets, openAssets);
        uint128 bond = progress.isPastDeadline ? progress.reportedAssets : openAssets;
        uint128 freed = _excess(progress.heldAssets, progress.paidAssets + openAssets + bond);
        progress.heldAssets -= freed;

        uint256 balance = balanceOf[run.asset][run.provider] + freed;
        uint128 repaid = uint128(Math.min(progress.debtAssets, balance));
        balanceOf[run.asset][run.provider] = balance - repaid;
        progress.debtAssets -= repaid;
        debtOf[run.asset][run.provider] -= repaid;
        _creditReturns(run, runId, repaid);
        emit RunChanged(runId, progress.paidAssets, progress.returnedAssets, progress.debtAssets);
    }

    /// @dev INV-RUN-6: people come first, so it takes only what exceeds all that could still be returned.
    function _loseBond(Run calldata run, RunId runId, uint128 max) private {
        RunProgress storage progress = _progress[runId];
        uint128 assets = _min(max, _excess(progress.heldAssets, run.assets - progress.returnedAssets));
        if (assets == 0) return;
        progress.heldAssets -= assets;
        balanceOf[run.asset][address(commons)] += assets;
        emit RunBondLost(runId, assets);
    }

    function _creditReturns(Run calldata run, RunId runId, uint128 assets) private {
        owedOf[_idOf(run.initiator, run.approver, RunId.unwrap(runId))][run.asset] += assets;
    }

    function _openOf(Run calldata run, RunProgress storage progress) private view returns (uint128) {
        return run.assets - progress.returnedAssets - progress.paidAssets;
    }

    function _inState(RunId runId, RunState state) private view returns (RunProgress storage progress) {
        progress = _progress[runId];
        if (progress.state != state) revert Runs_WrongState(runId, progress.state);
    }

    function _requireSound(Run calldata run, bytes32 sources) private view {
        _requireOfficers(run.initiator, run.approver);
        if (run.assets == 0 || run.amount == 0 || run.count == 0) revert Runs_EmptyList(run.lines);
        if (sources != run.sources) revert Runs_OtherSources(sources, run.sources);
        uint256 latest = block.timestamp + MAX_SECONDS;
        if (run.sendBy <= block.timestamp || run.answerBy <= run.sendBy || run.answerBy > latest)
            revert Runs_DeadlinesOutOfRange(run.sendBy, run.answerBy, latest);
    }

    /// @dev INV-RUN-4
    function _requireSigned(address officer, RunId runId, bytes calldata signature) private view {
        if (!AccountSignature.isValid(officer, RunId.unwrap(runId), signature)) revert Runs_BadSignature(officer);
    }

    function _requireFinal(
        RunId runId,
        address provider,
        bytes memory leaf,
        VerdictProof calldata said
    ) private view returns (Anchor memory) {
        (FeedId feedId, Anchor memory anchor, AnchorState state) = registry.evidenceOf(said.aepId);
        if (state != AnchorState.Final && state != AnchorState.Upheld) revert Runs_VerdictNotFinal(said.aepId, state);
        if (
            FeedId.unwrap(feedId) != FeedId.unwrap(feedOf(provider)) ||
            !registry.verifyClaim(said.aepId, leaf, said.salt, said.index, said.size, said.proof)
        ) revert Runs_NotAnswered(runId, said.aepId);
        return anchor;
    }

    function _requireProvider(Run calldata run) private view {
        if (msg.sender != run.provider) revert Runs_NotProvider(msg.sender, run.provider);
    }

    function _min(uint128 a, uint128 b) private pure returns (uint128) {
        return a < b ? a : b;
    }

    /// @dev `a - b`, or 0.
    function _excess(uint128 a, uint128 b) private pure returns (uint128) {
        return a > b ? a - b : 0;
    }
}
