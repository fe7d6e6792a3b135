// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title The functions of a Hyperlane mailbox that an outbox and a mirror call
/// @dev `options` is what Hyperlane calls standard hook metadata, packed:
/// `uint16 1 | uint256 ether for the recipient | uint256 gas for the recipient | address for refunds`.
interface IMailbox {
    /// @notice Sends a message. The ether of the call pays the bridge's fee.
    /// @param domain the bridge's number for the chain that the message goes to
    /// @param recipient the contract whose `handle` gets the message, padded on the left
    /// @param body what `handle` gets
    /// @param options as IMailbox describes them
    /// @return messageId the hash of the whole message
    function dispatch(
        uint32 domain,
        bytes32 recipient,
        bytes calldata body,
        bytes calldata options
    ) external payable returns (bytes32 messageId);

    /// @notice Returns the fee in wei that `dispatch` takes now for the same arguments.
    /// @param domain the bridge's number for the chain that the message goes to
    /// @param recipient the contract whose `handle` gets the message, padded on the left
    /// @param body what `handle` gets
    /// @param options as IMailbox describes them
    function quoteDispatch(
        uint32 domain,
        bytes32 recipient,
        bytes calldata body,
        bytes calldata options
    ) external view returns (uint256 feeWei);

    /// @notice Returns the bridge's number for this chain. It need not be the chain's ID.
    function localDomain() external view returns (uint32);
}
