// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC5805} from "@openzeppelin/contracts/interfaces/IERC5805.sol";
import {IERC721} from "@openzeppelin/contracts/token/ERC721/IERC721.sol";

import {IERC5192} from "../../interfaces/IERC5192.sol";

struct DelegatedShare {
    address delegate; // neither nobody nor oneself: what is not delegated is kept
    uint16 bps; // of one's votes, 1…10,000
}

/// @title Members of a rail, and their votes
/// @notice Each member has a token that cannot be transferred. Its id is the member's address as a number. A member has
/// 10,000 votes, so a share in basis points is a whole number of votes. Members can delegate shares of their votes to
/// at most 8 delegates, and keep the rest. Delegates cannot pass votes on, so no chain or circle of delegations counts
/// a vote twice.
/// @dev The clock is the timestamp (ERC-6372). INV-RAIL-3: at any time all votes together are 10,000 times the number
/// of members, and a member's kept and delegated votes are 10,000. A delegate need not be a member. Removed members
/// keep the votes that others delegated to them, until those take them back. INV-RAIL-10: a rail always has a member.
/// DelegateChanged is also emitted when a membership begins, from nobody to the member, and when it ends.
interface IRailMembership is IERC721, IERC5192, IERC5805 {
    /// @param reasonHash hash of the reasons, which are published with the proposal
    event MemberAdmitted(address indexed account, bytes32 reasonHash);
    event MemberRemoved(address indexed account, bytes32 reasonHash);
    event MemberResigned(address indexed account);
    /// @dev Replaces all earlier shares of the member. `delegates[i]` has `bps[i]`; the member keeps the rest.
    event SharesDelegated(address indexed account, address[] delegates, uint16[] bps);

    error Membership_NotTimelock(address caller);
    error Membership_NotMember(address account);
    error Membership_AlreadyMember(address account);
    error Membership_NoAccount();
    /// @dev The last member can neither resign nor be removed. Admit another one first.
    error Membership_LastMember(address account);
    error Membership_TooManyDelegates(uint256 count, uint256 most);
    /// @dev Delegates must be in ascending order, so that none appears twice.
    error Membership_DelegatesNotAscending(address delegate);
    error Membership_DelegateToSelf();
    error Membership_EmptyShare(address delegate);
    error Membership_SharesExceedVotes(uint256 bps);
    error ERC5805FutureLookup(uint256 timepoint, uint48 clock);

    /// @notice Initialises the clone. The factory calls this in the transaction that creates it.
    function initialize(address[] calldata founders, bytes32 reasonHash) external;

    /// @notice Admits a member. Only the rail's timelock can call.
    function admit(address account, bytes32 reasonHash) external;

    /// @notice Removes a member, but not the last one, and ends all delegations by that member. Only the rail's timelock
    /// can call.
    function remove(address account, bytes32 reasonHash) external;

    /// @notice Ends the caller's membership, and all delegations by the caller. The last member cannot resign.
    function resign() external;

    /// @notice Replaces all delegations by the caller, who keeps the rest of the votes.
    /// @param shares at most 8, ascending by delegate, together at most 10,000 bps
    function delegateShares(DelegatedShare[] calldata shares) external;

    function sharesOf(address account) external view returns (DelegatedShare[] memory);

    /// @notice Returns how many of its 10,000 votes a member has not delegated; 0 for others.
    function keptVotesOf(address account) external view returns (uint256);

    function isMember(address account) external view returns (bool);

    /// @notice Whether an account was a member at a past time.
    function wasMember(address account, uint256 timestamp) external view returns (bool);

    /// @notice When an account became a member, in unix seconds; 0 if it is not one.
    function admittedAtOf(address account) external view returns (uint40);

    function memberCount() external view returns (uint256);

    /// @notice The rail's timelock.
    function timelock() external view returns (address);
}
