// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {MerkleProof} from "@openzeppelin/contracts/utils/cryptography/MerkleProof.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Multicall} from "@openzeppelin/contracts/utils/Multicall.sol";

import {Anchor, AnchorState, FeedId, IEvidenceRegistry} from "../evidence/IEvidenceRegistry.sol";
import {ICommonsInflow} from "../funding/commons/ICommonsInflow.sol";
import {AccountSignature} from "../safety/AccountSignature.sol";
import {FiatAccounts} from "./FiatAccounts.sol";
import {Recipient, RecipientId} from "./IFiatAccounts.sol";
import {Answer, Batch, BatchedOrder, IFiatOrders, Order, OrderId, OrderState} from "./IFiatOrders.sol";

/// @title Payouts to bank accounts and phones
contract FiatOrders is IFiatOrders, FiatAccounts, EIP712, Multicall {
    /// @dev Nobody can lock a recipient's money for longer without a provider that takes the order.
    uint40 private constant MAX_SECONDS = 90 days;
    /// @inheritdoc IFiatOrders
    /// @dev Banks return most payments within days, but a false "paid" shows only when the person asks or a statement is checked.
    uint40 public constant RETURN_SECONDS = 90 days;
    /// @dev So long after `answerBy`, the committee can still find out whether a provider that said nothing has paid.
    uint40 private constant SILENT_SECONDS = 30 days;
    /// @dev The same for a provider that reported a payment: longer, because it may have paid.
    uint40 private constant REPORTED_SECONDS = 90 days;
    bytes32 private constant TOKEN_RAIL = "token";
    bytes32 private constant ORDER_TYPEHASH = keccak256(
        "Order(bytes32 recipientId,address asset,uint128 assets,uint128 amount,bytes3 currency,bytes32 rail,address provider,bytes32 payee,uint40 sendBy,uint40 answerBy,bytes32 replaces)"
    );

    bytes32 private constant BATCH_TYPEHASH = keccak256(
        "Batch(address initiator,address approver,address provider,address asset,uint256 maxAssets,bytes32 root)"
    );

    struct Progress {
        // 1 + 1 + 1 + 5 + 4 bytes
        OrderState state;
        bool hasBond;
        bool isReported;
        uint40 releaseAt;
        uint32 sequence;
    }

    /// @inheritdoc IFiatOrders
    IEvidenceRegistry public immutable registry;
    /// @inheritdoc IFiatOrders
    mapping(OrderId orderId => Progress) public progressOf;
    /// @inheritdoc IFiatOrders
    mapping(OrderId orderId => uint256) public unpaidOf;
    mapping(bytes32 batchDigest => uint256) private _openedAssets;

    constructor(
        IEvidenceRegistry registry_,
        ICommonsInflow commons_
    ) FiatAccounts(commons_) EIP712("Nexus Fiat Orders", "1") {
        registry = registry_;
    }

    /// @inheritdoc IFiatOrders
    function open(
        Recipient calldata recipient,
        Order calldata order,
        bytes calldata signature
    ) external nonReentrant returns (OrderId orderId) {
        orderId = orderIdOf(order);
        _requireState(orderId, progressOf[orderId].state, OrderState.None);
        _requireApproved(recipient, order, OrderId.unwrap(orderId), signature);
        _open(order, orderId);
    }

    /// @inheritdoc IFiatOrders
    function openBatch(
        Batch calldata batch,
        BatchedOrder[] calldata orders,
        bytes calldata initiatorSignature,
        bytes calldata approverSignature
    ) external nonReentrant {
        bytes32 digest = _hashTypedDataV4(keccak256(abi.encode(BATCH_TYPEHASH, batch)));
        if (batch.initiator == batch.approver) revert Fiat_SameAccount(batch.approver);
        if (!AccountSignature.isValid(batch.initiator, digest, initiatorSignature))
            revert Fiat_BadSignature(batch.initiator);
        if (!AccountSignature.isValid(batch.approver, digest, approverSignature))
            revert Fiat_NotApproved(batch.approver);
        uint256 assets = _openedAssets[digest];
        for (uint256 i; i < orders.length; ++i) assets += _openBatched(batch, orders[i]);
        if (assets > batch.maxAssets) revert Fiat_BatchExceeded(assets, batch.maxAssets);
        _openedAssets[digest] = assets;
    }

    /// @inheritdoc IFiatOrders
    function markSent(Order calldata order) external {
        (OrderId orderId, Progress memory progress) = _load(order);
        _requireProvider(order);
        _requireState(orderId, progress.state, OrderState.Open);
        if (block.timestamp >= order.sendBy) revert Fiat_TooLate(orderId, order.sendBy);
        _take(order.asset, order.provider, order.assets);
        (progress.state, progress.hasBond) = (OrderState.Sent, true);
        progressOf[orderId] = progress;
        emit OrderSent(orderId);
    }

    /// @inheritdoc IFiatOrders
    function reportPaid(Order calldata order) external {
        (OrderId orderId, Progress memory progress) = _load(order);
        _requireProvider(order);
        _requireState(orderId, progress.state, OrderState.Sent);
        if (!progress.hasBond) revert Fiat_NoBond(orderId);
        progressOf[orderId].isReported = true;
        emit PaymentReported(orderId);
    }

    /// @inheritdoc IFiatOrders
    /// @dev INV-FIAT-3
    function giveBack(Order calldata order) external {
        (OrderId orderId, Progress memory progress) = _load(order);
        if (!_isAbandoned(order, progress)) _requireProvider(order);
        _return(order, orderId, progress, false);
    }

    /// @inheritdoc IFiatOrders
    function answer(Order calldata order, Answer calldata said) external {
        (OrderId orderId, Progress memory progress) = _load(order);
        (uint32 sequence, uint40 observedAt) = _requireFinal(orderId, order.provider, said);
        // a false "paid" with a high sequence must not block what the committee sees afterwards
        bool isCorrection = progress.state == OrderState.Paid && observedAt + RETURN_SECONDS > progress.releaseAt;
        if (sequence <= progress.sequence && !isCorrection)
            revert Fiat_AnswerTooOld(orderId, sequence, progress.sequence);
        progress.sequence = sequence;
        if (!said.isPaid && progress.state == OrderState.Paid && !progress.hasBond)
            return _returnAsDebt(order, orderId, progress);
        if (!said.isPaid) return _return(order, orderId, progress, progress.isReported);

        _requireState(orderId, progress.state, OrderState.Sent);
        // INV-FIAT-12
        if (progress.hasBond) balanceOf[order.asset][order.provider] += order.assets;
        else emit EscrowBonded(orderId);
        progress.hasBond = true;
        (progress.state, progress.releaseAt) = (OrderState.Paid, uint40(block.timestamp) + RETURN_SECONDS);
        progressOf[orderId] = progress;
        emit OrderPaid(orderId);
    }

    /// @inheritdoc IFiatOrders
    function repay(Order calldata order) external returns (uint256 assets) {
        OrderId orderId = orderIdOf(order);
        assets = _repay(order, orderId);
        if (assets == 0) revert Fiat_NothingToRepay(orderId, unpaidOf[orderId]);
    }

    /// @inheritdoc IFiatOrders
    function releaseBond(Order calldata order) external {
        (OrderId orderId, Progress memory progress) = _load(order);
        _requireState(orderId, progress.state, OrderState.Paid);
        if (!progress.hasBond) revert Fiat_NoBond(orderId);
        if (block.timestamp < progress.releaseAt) revert Fiat_TooEarly(orderId, progress.releaseAt);
        progressOf[orderId].hasBond = false;
        balanceOf[order.asset][order.provider] += order.assets;
        emit BondReleased(orderId);
    }

    /// @inheritdoc IFiatOrders
    function takeBond(Order calldata order) external {
        bool hadBond = progressOf[orderIdOf(order)].hasBond;
        (OrderId orderId, Progress memory progress) = _load(order);
        if (!hadBond) revert Fiat_NoBond(orderId);
        if (progress.hasBond) revert Fiat_NotSilent(orderId, order.answerBy);
    }

    /// @inheritdoc IFiatOrders
    function orderIdOf(Order calldata order) public view returns (OrderId) {
        return OrderId.wrap(_hashTypedDataV4(keccak256(abi.encode(ORDER_TYPEHASH, order))));
    }

    /// @inheritdoc IFiatOrders
    function feedOf(address provider) public view returns (FeedId) {
        return FeedId.wrap(keccak256(abi.encode("Nexus fiat answers", block.chainid, address(this), provider)));
    }

    /// @dev An order's ID hashes 66 bytes and a node of the tree 64, so no node passes for an order.
    /// @return assets that went into escrow
    function _openBatched(Batch calldata batch, BatchedOrder calldata item) private returns (uint256 assets) {
        Order calldata order = item.order;
        OrderId orderId = orderIdOf(order);
        // or a stranger who sends one order first would fail the transaction of all others
        if (progressOf[orderId].state != OrderState.None) return 0;
        if (
            order.provider != batch.provider ||
            address(order.asset) != address(batch.asset) ||
            !MerkleProof.verifyCalldata(item.proof, batch.root, OrderId.unwrap(orderId))
        ) revert Fiat_NotInBatch(orderId);
        bytes32 recipientId = keccak256(abi.encode(batch.initiator, batch.approver, item.id));
        if (recipientId != RecipientId.unwrap(order.recipientId))
            revert Fiat_WrongRecipient(RecipientId.wrap(recipientId), order.recipientId);
        _open(order, orderId);
        return order.assets;
    }

    function _open(Order calldata order, OrderId orderId) private {
        _requireSound(order);
        _collect(order.recipientId, order.asset);
        uint256 owed = owedOf[order.recipientId][order.asset];
        if (owed < order.assets) revert Fiat_TooLittleOwed(order.recipientId, owed, order.assets);

        owedOf[order.recipientId][order.asset] = owed - order.assets;
        Progress storage progress = progressOf[orderId];
        progress.state = OrderState.Open;
        emit OrderOpened(orderId, order.recipientId, order.provider, order);
        if (order.rail != TOKEN_RAIL) return;
        progress.state = OrderState.Paid;
        emit OrderPaid(orderId);
        SafeERC20.safeTransfer(order.asset, order.provider, order.assets);
    }

    /// @dev Every function begins with it: a provider that was silent until `answerBy` has lost its bond, whoever calls first.
    function _load(Order calldata order) private returns (OrderId orderId, Progress memory progress) {
        orderId = orderIdOf(order);
        progress = progressOf[orderId];
        bool isDue = progress.state == OrderState.Sent && !progress.isReported && block.timestamp >= order.answerBy;
        if (!isDue || !progress.hasBond) return (orderId, progress);
        progress.hasBond = false;
        progressOf[orderId].hasBond = false;
        _loseBond(order, orderId);
    }

    function _loseBond(Order calldata order, OrderId orderId) private {
        balanceOf[order.asset][address(commons)] += order.assets;
        emit BondLost(orderId, order.assets);
    }

    /// @dev INV-FIAT-2: the money comes from the escrow, or from the provider once it has the escrow.
    /// @param isFalse whether the provider reported a payment that was not made
    function _return(Order calldata order, OrderId orderId, Progress memory progress, bool isFalse) private {
        if (progress.state == OrderState.Paid) {
            if (!progress.hasBond) _take(order.asset, order.provider, order.assets);
        } else if (progress.state != OrderState.Open && progress.state != OrderState.Sent) {
            revert Fiat_WrongState(orderId, progress.state);
        } else if (progress.hasBond) {
            if (isFalse) _loseBond(order, orderId);
            else balanceOf[order.asset][order.provider] += order.assets;
        }
        owedOf[order.recipientId][order.asset] += order.assets;
        (progress.state, progress.hasBond) = (OrderState.Returned, false);
        progressOf[orderId] = progress;
        emit OrderReturned(orderId);
    }

    /// @dev INV-FIAT-11. Only an answer makes a debt. If a provider could, it would owe a friend and pay that debt first.
    function _returnAsDebt(Order calldata order, OrderId orderId, Progress memory progress) private {
        progress.state = OrderState.Returned;
        progressOf[orderId] = progress;
        unpaidOf[orderId] = order.assets;
        debtOf[order.asset][order.provider] += order.assets;
        emit OrderReturned(orderId);
        _repay(order, orderId);
    }

    function _repay(Order calldata order, OrderId orderId) private returns (uint256 assets) {
        assets = Math.min(unpaidOf[orderId], balanceOf[order.asset][order.provider]);
        unpaidOf[orderId] -= assets;
        debtOf[order.asset][order.provider] -= assets;
        balanceOf[order.asset][order.provider] -= assets;
        owedOf[order.recipientId][order.asset] += assets;
        emit DebtChanged(orderId, assets, unpaidOf[orderId]);
    }

    /// @dev The provider did not take the order, or took it and there was never an answer.
    function _isAbandoned(Order calldata order, Progress memory progress) private view returns (bool) {
        if (progress.state == OrderState.Open) return block.timestamp >= order.sendBy;
        uint40 wait = progress.isReported ? REPORTED_SECONDS : SILENT_SECONDS;
        return progress.state == OrderState.Sent && block.timestamp >= order.answerBy + wait;
    }

    function _requireApproved(
        Recipient calldata recipient,
        Order calldata order,
        bytes32 digest,
        bytes calldata signature
    ) private view {
        (address initiator, address approver) = (recipient.initiator, recipient.approver);
        if (initiator == approver) revert Fiat_SameAccount(approver);
        if (msg.sender != approver) revert Fiat_NotApprover(msg.sender, approver);
        RecipientId recipientId = recipientIdOf(recipient);
        if (RecipientId.unwrap(recipientId) != RecipientId.unwrap(order.recipientId))
            revert Fiat_WrongRecipient(recipientId, order.recipientId);
        if (!AccountSignature.isValid(initiator, digest, signature)) revert Fiat_BadSignature(initiator);
    }

    function _requireSound(Order calldata order) private view {
        if (order.assets == 0 || order.amount == 0) revert Fiat_NoAmount();
        uint256 latest = block.timestamp + MAX_SECONDS;
        if (order.sendBy <= block.timestamp || order.answerBy <= order.sendBy || order.answerBy > latest)
            revert Fiat_DeadlinesOutOfRange(order.sendBy, order.answerBy, latest);
        if (OrderId.unwrap(order.replaces) != 0)
            _requireState(order.replaces, progressOf[order.replaces].state, OrderState.Returned);
    }

    function _requireFinal(
        OrderId orderId,
        address provider,
        Answer calldata said
    ) private view returns (uint32 sequence, uint40 observedAt) {
        (FeedId feedId, Anchor memory anchor, AnchorState state) = registry.evidenceOf(said.aepId);
        if (state != AnchorState.Final && state != AnchorState.Upheld) revert Fiat_AnswerNotFinal(said.aepId, state);
        bytes memory leaf = abi.encodePacked(orderId, said.isPaid);
        if (
            FeedId.unwrap(feedId) != FeedId.unwrap(feedOf(provider)) ||
            !registry.verifyClaim(said.aepId, leaf, said.salt, said.index, said.size, said.proof)
        ) revert Fiat_NotAnswered(orderId, said.aepId);
        return (anchor.sequence, anchor.to);
    }

    function _requireProvider(Order calldata order) private view {
        if (msg.sender != order.provider) revert Fiat_NotProvider(msg.sender, order.provider);
    }

    function _requireState(OrderId orderId, OrderState state, OrderState expected) private pure {
        if (state != expected) revert Fiat_WrongState(orderId, state);
    }
}
