// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {AepId, FeedId} from "./IEvidenceRegistry.sol";

/// @notice The payload of a message, ABI-encoded.
struct FinalEvidence {
    FeedId feedId;
    AepId aepId;
    int64 value; // scaled by the feed's decimals
    uint40 from; // unix seconds, inclusive
    uint40 to; // unix seconds, exclusive
    uint32 sequence; // a revision of a window has a higher one
    uint8 eql;
}

/// @title Delivers final evidence to contracts on the same chain, as ERC-7786 messages
/// @notice It has no owner, holds nothing, and carries no other messages. A message's sender is the registry's ERC-7930 address.
/// Its `receiveId` is keccak256(abi.encode(chainid, registry, recipient, aepId)).
/// @dev Anyone can deliver, so messages arrive in any order. Evidence can still be proved false after its delivery.
interface IEvidenceGateway {
    struct Subscription {
        // 5 + 4 + 1 bytes
        uint40 since;
        uint32 gasLimit; // 0: no subscription
        uint8 minEql;
    }

    enum Status {
        NotWanted, // no subscription, an earlier window, a lower level, or provisional
        NotFinal,
        Due,
        Delivered,
        Invalid // void, or proved false
    }

    event Subscribed(address indexed recipient, FeedId indexed feedId, uint40 since, uint8 minEql, uint32 gasLimit);
    event Unsubscribed(address indexed recipient, FeedId indexed feedId);
    event EvidenceDelivered(address indexed recipient, AepId indexed aepId, bytes32 receiveId);

    error Gateway_EqlOutOfRange(uint256 minEql);
    error Gateway_GasLimitOutOfRange(uint256 gasLimit, uint256 max);
    error Gateway_NotDue(Status status);
    error Gateway_InsufficientGas(uint256 gasLimit);
    error Gateway_RecipientReverted(bytes reason);
    error Gateway_SelectorMismatch(bytes4 returned);

    /// @notice Subscribes the caller to a feed, or replaces its subscription. A constructor can call this.
    /// @param since only windows that end at this time or later are delivered
    /// @param minEql the lowest evidence level, 1 to 4
    /// @param gasLimit the gas that `receiveMessage` gets, at most 1,000,000
    function subscribe(FeedId feedId, uint40 since, uint8 minEql, uint32 gasLimit) external;

    function unsubscribe(FeedId feedId) external;

    /// @notice Calls `receiveMessage` of a subscriber. Anyone can do this. If the recipient fails, the message stays due.
    /// @dev INV-EV-21: a recipient gets a pack at most once, and only while it is final and not proved false.
    function deliver(address recipient, AepId aepId) external;

    /// @dev It does not call the recipient. Reverts with Evidence_UnknownAep.
    /// @return status whether `deliver` would send the pack now, or why not
    /// @return finalAt the earliest time at which time alone makes the pack final
    function statusOf(address recipient, AepId aepId) external view returns (Status status, uint40 finalAt);

    function subscriptionOf(address recipient, FeedId feedId) external view returns (Subscription memory);
}
