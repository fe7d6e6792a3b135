// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {AepId, Anchor, AnchorState, FeedId, IEvidenceRegistry} from "./IEvidenceRegistry.sol";
import {IMailbox} from "./IMailbox.sol";

/// @notice One of the two chains of a route.
struct RouteEnd {
    uint256 chainId;
    uint32 domain; // the bridge's number for the chain
    IMailbox mailbox;
}

/// @notice Everything that an outbox and its mirror are made from. It fixes both addresses, and never changes.
struct Route {
    RouteEnd home;
    RouteEnd destination;
    IEvidenceRegistry registry; // at home
    address securityModule; // at the destination, where it checks the bridge's messages; 0 for the mailbox's default
    bytes32 firstCommittee; // keccak256(abi.encode(address[] operators, uint8 quorum))
    FeedId[] feeds;
}

/// @notice What the registry said about one pack, and which committee witnesses the next entry. Its bytes are `abi.encode(entry)`.
/// @dev An entry that only hands over to another committee has zeros after `committee`.
struct Entry {
    uint64 number; // from 1, without gaps
    bytes32 committee; // hashed as `Route.firstCommittee`
    FeedId feedId;
    AepId aepId;
    Anchor anchor;
    AnchorState state; // `Final` or `Upheld`; `Void` makes the entry a retraction
}

/// @title Sends final evidence to its mirror on a second chain
/// @notice Anyone can send, but only what the registry says. The outbox has no owner, and keeps no ether.
/// @dev Safe's singleton factory creates both contracts with the salt 0: the outbox from a route, and the mirror from
/// that route and the outbox's address. The outbox computes the mirror's address from the mirror's code, so neither
/// needs a later call, and it does not matter who deploys them.
interface IEvidenceOutbox {
    /// @notice Operators witness `entryHash` once the block of this event is finalized.
    /// @param entry the bytes of an `Entry`, which `IEvidenceMirror.accept` takes
    event Sent(uint64 indexed number, bytes32 entryHash, bytes entry);

    /// @notice The route's home is another chain than this one.
    error Outbox_OtherChain(uint256 homeChainId, uint256 chainId);
    /// @notice The route's home has another domain than its mailbox.
    error Outbox_OtherDomain(uint32 homeDomain, uint32 mailboxDomain);
    /// @notice The route's first committee is not the one in force.
    error Outbox_OtherCommittee(bytes32 firstCommittee, bytes32 inForce);
    /// @notice The registry is of a release that does not void false evidence, so nothing could be retracted.
    error Outbox_RegistryTooOld(address registry);
    /// @notice The route has no feed.
    error Outbox_NoFeeds();
    /// @notice The route names a feed twice.
    error Outbox_RepeatedFeed(FeedId feedId);
    /// @notice The pack belongs to a feed that the route does not name.
    error Outbox_OtherFeed(FeedId feedId);
    /// @notice The pack is still open, or became void before it was sent. To resend a void pack, send its retraction first.
    error Outbox_NotFinal(AepId aepId, AnchorState state);
    /// @notice The pack was sent in the state that it has now.
    error Outbox_AlreadySent(AepId aepId, AnchorState state);
    /// @notice The committee in force is the one that the last entry named, so there is nothing to hand over.
    error Outbox_SameCommittee(bytes32 committee);
    /// @notice A former committee has anchored the pack, so it does not show that the one in force is online.
    error Outbox_FormerCommittee(AepId aepId);
    /// @notice The bytes are not those of an entry that this outbox has sent.
    error Outbox_NotSent(bytes32 entryHash);
    /// @notice The call has less ether than the bridge's fee.
    error Outbox_FeeShort(uint256 paidWei, uint256 feeWei);

    /// @notice Sends the next entry. A pack can be sent once while it is final or upheld, and once more if it then becomes
    /// void. If the committee in force has anchored the pack, the entry also hands over to it. Anyone can call. The
    /// caller pays the bridge's fee, and gets back any ether above it.
    /// @param aepId the ID of the evidence pack
    /// @custom:reverts Evidence_UnknownAep, Outbox_OtherFeed, Outbox_NotFinal, Outbox_AlreadySent, Outbox_FeeShort
    function send(AepId aepId) external payable;

    /// @notice Sends an entry that only hands over to the committee in force, once that has shown that it is online.
    /// Anyone can call. The caller pays the bridge's fee, and gets back any ether above it.
    /// @param aepId a pack that the committee in force has anchored, of any feed and in any state. It is not sent.
    /// @custom:reverts Outbox_SameCommittee, Evidence_UnknownAep, Outbox_FormerCommittee, Outbox_FeeShort
    function handOver(AepId aepId) external payable;

    /// @notice Gives an entry to the bridge again, for when its message cannot be delivered. It makes no new entry, so the
    /// operators' signatures still count. Like every message, it announces the last retraction, which stops the mirror's
    /// reads until it is accepted. Anyone can call. The caller pays the bridge's fee, and gets back any ether above it.
    /// @param body the `entry` of a `Sent` event
    /// @custom:reverts Outbox_NotSent, Outbox_NotFinal, Outbox_FeeShort
    function resend(bytes calldata body) external payable;

    /// @notice Returns the bridge's fee in wei for `send` now. It reverts as `send` does if nothing is due.
    /// @param aepId the ID of the evidence pack, or 0 for the fee of `handOver`, whose pack is not checked here
    /// @custom:reverts Evidence_UnknownAep, Outbox_OtherFeed, Outbox_NotFinal, Outbox_AlreadySent, Outbox_SameCommittee
    function quote(AepId aepId) external view returns (uint256 feeWei);

    /// @notice Returns the number of the last entry, or 0.
    function count() external view returns (uint64);

    /// @notice Returns the hash of the committee that must witness the next entry.
    function committee() external view returns (bytes32);

    /// @notice Returns the state in which a pack was last sent, or `None`.
    /// @param aepId the ID of the evidence pack
    function sentAs(AepId aepId) external view returns (AnchorState);

    /// @notice Returns the route that the outbox was made from.
    function route() external view returns (Route memory);

    /// @notice Returns the registry whose evidence is sent.
    function registry() external view returns (IEvidenceRegistry);

    /// @notice Returns the mirror's address on the second chain.
    function mirror() external view returns (address);
}
