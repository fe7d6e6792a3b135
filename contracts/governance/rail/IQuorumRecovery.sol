// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

enum RecoveryState {
    None,
    Requested, // waits for the NVM's consent, for 60 days
    Running, // waits for 90 days to pass
    Completed,
    Cancelled
}

struct Recovery {
    // slot 0: 20 + 5 + 5 + 1 = 31 bytes
    address governor;
    uint40 snapshotAt; // the second before the request: votes count as they were then
    uint40 deadline; // Requested: the end of the time to consent. Running: from when it can be completed
    RecoveryState state;
    // slots 1 and 2
    uint208 silentVotes; // of accounts that have neither answered nor left since the request
    uint208 presentVotes; // of accounts that have answered
}

/// @title Recovery of a rail that can no longer reach its quorum
/// @notice A recovery is a roll call. A voter requests it, and the NVM consents by `IRailBook.consent`, with the recovery's ID as the
/// operation. After 90 more days, the quorum no longer counts the votes of accounts that were silent since the request. They keep
/// their membership and their votes, and count again once they answer. Any ballot is an answer, also one against.
/// @dev INV-RAIL-14. Until it is completed, a proposal that reaches its quorum cancels it, and so does `IRailBook.withdrawConsent`. It
/// changes no vote that has begun, and never the super quorum. Any contract can pose as a governor: ask only about those of the factory.
interface IQuorumRecovery {
    event RecoveryRequested(address indexed governor, bytes32 indexed recoveryId, address by, string reason);
    event RecoveryStarted(address indexed governor, bytes32 indexed recoveryId, uint40 readyAt);
    event RecoveryCancelled(address indexed governor, bytes32 indexed recoveryId);
    event RecoveryCompleted(address indexed governor, bytes32 indexed recoveryId, uint256 silentVotes);
    event PresenceConfirmed(address indexed governor, bytes32 indexed recoveryId, address indexed account);

    error Rails_NoVotes(address account);
    error Rails_RecoveryOpen(bytes32 recoveryId);
    error Rails_NoRecovery(address governor);
    error Rails_RecoveryNotReady(uint256 readyAt);

    /// @notice Requests a recovery, which also answers it. Only for accounts with votes, and while no other recovery is open.
    function requestRecovery(address governor, string calldata reason) external returns (bytes32 recoveryId);

    /// @notice Keeps the caller's votes in the quorum, or brings them back.
    function confirmPresence(address governor) external;

    /// @notice Drops the silent from the quorum, 90 days after the consent. Anyone can call.
    function completeRecovery(address governor) external;

    /// @notice For governors: an account has cast a ballot in the caller.
    /// @return isOpen whether the caller has a recovery that a quorum would cancel
    function noteBallot(address account) external returns (bool isOpen);

    /// @notice For governors: a proposal of the caller has reached its quorum.
    function noteQuorum() external;

    /// @notice For memberships: the votes of an account have left the supply, so they must not be subtracted from it again. It does
    /// nothing unless the caller is the governor's vote token.
    function noteDeparture(address governor, address account) external;

    /// @notice Returns the votes of which the quorum is a fraction: the supply without the silent, but at least the votes that had
    /// answered when the recovery was completed.
    /// @param supply of the vote token at `timestamp`
    function quorumBaseAt(address governor, uint256 timestamp, uint256 supply) external view returns (uint256);

    /// @return latestId the last recovery that was requested, or 0
    /// @return inForceId the last that was completed, or 0
    function recoveriesOf(address governor) external view returns (bytes32 latestId, bytes32 inForceId);

    function recoveryOf(bytes32 recoveryId) external view returns (Recovery memory);

    /// @notice Whether an account has answered a recovery, or has left since its request.
    function hasAnswered(bytes32 recoveryId, address account) external view returns (bool);
}
