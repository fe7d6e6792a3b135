// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @notice An account and a token whose balance is checked. `token` is an ERC-20, or the zero address for the native
/// currency.
struct BalanceRef {
    address token;
    address account;
}

/// @notice A storage slot of a contract that answers `extsload(bytes32)`.
struct SlotRef {
    address target;
    bytes32 slot;
}

/// @title Checks that a proposal changes exactly what it declares
/// @notice A proposal declares its effects with the call `declareEffects(effectsHash, balances, slots)` to this
/// contract. It must be the *last* call, without value, so the declaration is part of the proposal's id. The timelock
/// reads the balances before the first call and after the last one, and the slots after the last one:
/// `effectsHash = keccak256(abi.encode(BalanceRef[] balances, int256[] changes, SlotRef[] slots, bytes32[] values))`
/// where `changes[i]` is how much balance i grew during the execution (negative if it shrank) and `values[i]` is what
/// slot i contains after it. If the hash differs, the whole execution reverts.
/// @dev Compares changes instead of balances, so nobody can block a proposal by sending dust. Slots are absolute:
/// declare only slots that nobody else can write. Has no storage. A token that lies about balances deceives only the
/// proposal that declares it.
interface IEffectsGuard {
    error Effects_Differ(bytes32 effectsHash, bytes32 declaredHash);
    error Effects_TooMany(uint256 count, uint256 most);
    error Effects_NoDeclaration(bytes4 selector);

    /// @notice Has no effect of its own; the timelock reads the call. At most 32 balances and slots together.
    function declareEffects(
        bytes32 effectsHash,
        BalanceRef[] calldata balances,
        SlotRef[] calldata slots
    ) external pure;

    /// @param call calldata of `declareEffects`
    function declaredHash(bytes calldata call) external pure returns (bytes32);

    /// @notice Returns the declared balances as they are now, in the order of the declaration.
    function balancesNow(bytes calldata call) external view returns (uint256[] memory);

    /// @notice Reverts unless the changes since `before` are exactly those declared.
    function requireEffects(bytes calldata call, uint256[] calldata before) external view;

    /// @notice Computes the hash to declare.
    function hashEffects(
        BalanceRef[] calldata balances,
        int256[] calldata changes,
        SlotRef[] calldata slots,
        bytes32[] calldata values
    ) external pure returns (bytes32 effectsHash);
}
