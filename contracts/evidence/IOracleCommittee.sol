// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title The operators who sign evidence, and the quorum they need
/// @notice A configuration is an ordered list of n operators and a quorum q. Configurations are numbered from 1. The
/// operators' addresses are stored as the code of a small contract, so reading all of them costs one account access for
/// any n.
/// @dev With f = ⌊(n−1)/3⌋ faulty operators, ⌊(n+f)/2⌋ + 1 ≤ q ≤ n − f. So any two quorums share an honest operator,
/// and the honest operators can always form a quorum. An announced configuration comes into force at its start time,
/// without a transaction.
interface IOracleCommittee {
    /// @notice Operator `pqKeyHashes[i]` is the SHA-256 of the ML-DSA-65 public key of `operators[i]`.
    /// @param keys contract whose code is `STOP | uint40 activeFrom | uint32 configVersion | uint8 quorum | uint8 n`,
    /// then the operators' addresses in order, 20 bytes each
    event ConfigurationAnnounced(
        uint32 indexed configVersion,
        uint40 activeFrom,
        uint8 quorum,
        address keys,
        address[] operators,
        bytes32[] pqKeyHashes
    );

    /// @notice A configuration in force was closed, or opened again (IOracleCommittee.setClosed).
    event ConfigurationClosed(uint32 indexed configVersion, bool closed);

    error Committee_SizeOutOfRange(uint256 operators);
    error Committee_QuorumOutOfRange(uint256 quorum, uint256 least, uint256 most);
    error Committee_OperatorsNotAscending(uint256 index, address operator);
    error Committee_KeyHashesMismatch(uint256 operators, uint256 keyHashes);
    error Committee_TooSoon(uint256 activeFrom, uint256 earliest);
    error Committee_UnknownConfiguration(uint256 configVersion);
    error Committee_NotCurrent(uint256 configVersion, uint256 current);
    /// @notice The configuration in force is closed: too many of its operators have no bond any more.
    error Committee_Closed(uint256 configVersion);
    error Committee_QuorumMissed(uint256 signatures, uint256 quorum);
    error Committee_SignatureBytes(uint256 length, uint256 expected);
    error Committee_DeploymentFailed();
    error Committee_UnknownSigner(uint256 signers, uint256 operators);
    error Committee_WrongOther(uint256 index, address given, address operator);
    error Committee_BadSignature(uint256 index, address operator);

    /// @notice Announces the next configuration. Restricted. Replaces an announced configuration that has not started
    /// yet.
    /// @param operators 4 to 31 addresses, strictly ascending
    /// @param activeFrom start time in unix seconds, at least one challenge window from now. While no configuration is
    /// in force it can start at once; a time in the past then means now.
    function announceConfiguration(
        address[] calldata operators,
        bytes32[] calldata pqKeyHashes,
        uint8 quorum,
        uint40 activeFrom
    ) external returns (uint32 configVersion);

    /// @notice Closes the configuration in force, or opens it again. Restricted. While it is closed, nothing is anchored and time
    /// stands still as in a pause, until it is opened or its successor starts. Has no effect on other configurations.
    function setClosed(uint32 configVersion, bool closed) external;

    /// @notice Returns the version of the configuration in force, or 0 if there is none.
    function currentConfigVersion() external view returns (uint32);

    /// @notice Returns any configuration, current or old, so that old signatures can always be verified.
    /// @dev `activeUntil` is in unix seconds, exclusive. It is type(uint40).max while no successor is announced, and
    /// equals `activeFrom` if the configuration was replaced before it started.
    function configuration(
        uint32 configVersion
    ) external view returns (address[] memory operators, uint8 quorum, uint40 activeFrom, uint40 activeUntil);
}
