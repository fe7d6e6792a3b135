// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC7786Recipient} from "@openzeppelin/contracts/interfaces/draft-IERC7786.sol";
import {InteroperableAddress} from "@openzeppelin/contracts/utils/draft-InteroperableAddress.sol";

import {IFalseEvidence} from "../interfaces/IFalseEvidence.sol";
import {FinalEvidence, IEvidenceGateway} from "./IEvidenceGateway.sol";
import {AepId, Anchor, AnchorFlags, AnchorState, FeedId, IEvidenceRegistry} from "./IEvidenceRegistry.sol";

/// @title Delivers final evidence as ERC-7786 messages
contract EvidenceGateway is IEvidenceGateway {
    uint256 private constant MAX_GAS_LIMIT = 1_000_000;
    /// @dev Covers the encoding of the call, and cold access to the recipient and to its EIP-7702 delegate.
    uint256 private constant CALL_GAS = 20_000;

    IEvidenceRegistry public immutable registry;
    /// @notice For registries of earlier releases, which do not void false evidence. Otherwise it can be 0.
    IFalseEvidence public immutable bonds;

    mapping(address recipient => mapping(FeedId => Subscription)) private _subscriptions;
    mapping(address recipient => mapping(AepId => bool)) private _isDelivered;

    constructor(IEvidenceRegistry registry_, IFalseEvidence bonds_) {
        registry = registry_;
        bonds = bonds_;
    }

    /// @inheritdoc IEvidenceGateway
    function subscribe(FeedId feedId, uint40 since, uint8 minEql, uint32 gasLimit) external {
        if (minEql == 0 || minEql > 4) revert Gateway_EqlOutOfRange(minEql);
        if (gasLimit == 0 || gasLimit > MAX_GAS_LIMIT) revert Gateway_GasLimitOutOfRange(gasLimit, MAX_GAS_LIMIT);
        _subscriptions[msg.sender][feedId] = Subscription({since: since, gasLimit: gasLimit, minEql: minEql});
        emit Subscribed(msg.sender, feedId, since, minEql, gasLimit);
    }

    /// @inheritdoc IEvidenceGateway
    function unsubscribe(FeedId feedId) external {
        delete _subscriptions[msg.sender][feedId];
        emit Unsubscribed(msg.sender, feedId);
    }

    /// @inheritdoc IEvidenceGateway
    function deliver(address recipient, AepId aepId) external {
        (FeedId feedId, Anchor memory anchor, AnchorState state) = registry.evidenceOf(aepId);
        Status status = _status(recipient, aepId, feedId, anchor, state);
        if (status != Status.Due) revert Gateway_NotDue(status);

        _isDelivered[recipient][aepId] = true; // INV-EV-21
        bytes32 receiveId = keccak256(abi.encode(block.chainid, registry, recipient, aepId));
        emit EvidenceDelivered(recipient, aepId, receiveId);

        FinalEvidence memory evidence = FinalEvidence({
            feedId: feedId,
            aepId: aepId,
            value: anchor.value,
            from: anchor.from,
            to: anchor.to,
            sequence: anchor.sequence,
            eql: anchor.eql
        });
        _send(recipient, receiveId, abi.encode(evidence), _subscriptions[recipient][feedId].gasLimit);
    }

    /// @inheritdoc IEvidenceGateway
    function statusOf(address recipient, AepId aepId) external view returns (Status, uint40) {
        (FeedId feedId, Anchor memory anchor, AnchorState state) = registry.evidenceOf(aepId);
        return (_status(recipient, aepId, feedId, anchor, state), anchor.finalAt);
    }

    /// @inheritdoc IEvidenceGateway
    function subscriptionOf(address recipient, FeedId feedId) external view returns (Subscription memory) {
        return _subscriptions[recipient][feedId];
    }

    function _send(address recipient, bytes32 receiveId, bytes memory payload, uint256 gasLimit) private {
        bytes memory sender = InteroperableAddress.formatEvmV1(block.chainid, address(registry));
        // With less gas, a caller could starve a recipient that catches failures, and use up its message (EIP-150).
        if (gasleft() < (gasLimit * 64) / 63 + CALL_GAS) revert Gateway_InsufficientGas(gasLimit);
        try IERC7786Recipient(recipient).receiveMessage{gas: gasLimit}(receiveId, sender, payload) returns (bytes4 id) {
            if (id != IERC7786Recipient.receiveMessage.selector) revert Gateway_SelectorMismatch(id);
        } catch (bytes memory reason) {
            revert Gateway_RecipientReverted(reason);
        }
    }

    function _status(
        address recipient,
        AepId aepId,
        FeedId feedId,
        Anchor memory anchor,
        AnchorState state
    ) private view returns (Status) {
        if (_isDelivered[recipient][aepId]) return Status.Delivered;
        Subscription memory wanted = _subscriptions[recipient][feedId];
        if (wanted.gasLimit == 0 || anchor.to < wanted.since) return Status.NotWanted;
        if (anchor.eql < wanted.minEql || anchor.flags & AnchorFlags.PROVISIONAL != 0) return Status.NotWanted;
        if (state == AnchorState.Void) return Status.Invalid;
        if (address(bonds) != address(0) && bonds.falseBy(aepId) != 0) return Status.Invalid;
        return state == AnchorState.Final || state == AnchorState.Upheld ? Status.Due : Status.NotFinal;
    }
}
