// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @notice The public key of a passkey: a point of P-256. Its hash is `keccak256(abi.encode(x, y))`.
struct Passkey {
    bytes32 x;
    bytes32 y;
}

struct Call {
    address to;
    uint256 value;
    bytes data;
}

/// @notice The EIP-712 message that a passkey signs, in the domain "Nexus Passkey Accounts", version "1".
struct Order {
    address account;
    Call[] calls;
    uint256 nonce;
    uint256 deadline; // inclusive
}

struct TrustedPerson {
    address person;
    bytes32 keyHash; // of the new passkey that this person supports; 0: none
}

struct PasskeyAccount {
    // slot 0
    bytes32 keyHash; // 0 until the first order
    // slot 1: 8 + 1 + 4 + 5 = 18 bytes
    uint64 nonce; // of the next order
    uint8 threshold;
    uint32 delaySeconds;
    uint40 readyAt; // from then on, the new passkey can take the account
    // slot 2
    bytes32 newKeyHash; // 0: no recovery is under way
    // slot 3
    TrustedPerson[] trusted;
}

/// @title Accounts that sign with a passkey
/// @notice Each account is a Safe 1.5 whose only owner is this contract. The Safe holds the money. This contract passes on the orders
/// that the account's passkey signed, and lets trusted people replace a lost passkey. Nobody governs it.
/// @dev The chain must have SafeL2, SafeProxyFactory and CompatibilityFallbackHandler 1.5.0 at their canonical addresses.
interface IPasskeyAccounts {
    event OrderExecuted(address indexed account, uint256 indexed nonce, bytes32 digest);
    /// @notice An account was opened, or a recovery was completed.
    event KeySet(address indexed account, bytes32 keyHash);
    event PeopleTrusted(address indexed account, address[] people, uint8 threshold, uint32 delaySeconds);
    event KeySupported(address indexed account, address indexed person, bytes32 keyHash);
    event RecoveryStarted(address indexed account, bytes32 newKeyHash, uint40 readyAt);
    /// @notice A recovery is no longer under way: it was stopped, lost its support, or was completed.
    event RecoveryEnded(address indexed account);

    error Passkeys_Expired(uint256 deadline);
    error Passkeys_WrongNonce(uint256 nonce, uint256 expected);
    error Passkeys_BadSignature();
    error Passkeys_WrongKey(address account, bytes32 keyHash);
    error Passkeys_RecoveryNotReady(uint40 readyAt);
    error Passkeys_NoAccount(address account);
    error Passkeys_TooManyPeople(uint256 count, uint256 max);
    error Passkeys_BadPerson(address person);
    error Passkeys_BadThreshold(uint8 threshold, uint256 count);
    error Passkeys_BadDelay(uint32 delaySeconds, uint32 min, uint32 max);
    error Passkeys_NotTrusted(address account, address person);

    /// @notice Has an account make the calls of an order, all or none. Anyone may send it, and gains nothing by that.
    /// @dev The first order creates the Safe. The first order of a new passkey completes its recovery. An order may have no calls.
    /// @param signature a WebAuthn assertion of the order's digest, with the user verified, as OpenZeppelin's `WebAuthnAuth`
    function execute(Order calldata order, Passkey calldata key, bytes calldata signature) external;

    /// @notice The calling account names the people who can replace its passkey. This stops a recovery that is under way.
    /// @param people up to 7 accounts of any kind, in ascending order; none: the passkey cannot be replaced
    /// @param threshold so many must support the same new passkey: more than half of them, or 0 if there are none
    /// @param delaySeconds the time in which the owner can stop a recovery: from 2 to 90 days
    function trust(address[] calldata people, uint8 threshold, uint32 delaySeconds) external;

    /// @notice A trusted person supports a new passkey for an account. The delay starts when enough of them support the same one.
    /// @param keyHash 0 takes the support back. A recovery ends as soon as too few support it.
    function support(address account, bytes32 keyHash) external;

    /// @notice The calling account stops its recovery. All support that was given so far is void.
    function stopRecovery() external;

    /// @notice The account of a first passkey. It can receive money before its first order.
    function addressOf(bytes32 keyHash) external view returns (address);

    function accountOf(address account) external view returns (PasskeyAccount memory);
}
