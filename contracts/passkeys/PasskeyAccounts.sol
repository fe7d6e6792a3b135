// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {WebAuthn} from "@openzeppelin/contracts/utils/cryptography/WebAuthn.sol";

import {Call, IPasskeyAccounts, Order, Passkey, PasskeyAccount, TrustedPerson} from "./IPasskeyAccounts.sol";
import {ISafeAccount, ISafeProxyFactory} from "./ISafeAccount.sol";

/// @title Accounts that sign with a passkey
contract PasskeyAccounts is IPasskeyAccounts, EIP712 {
    // Safe 1.5.0
    address private constant SINGLETON = 0xEdd160fEBBD92E350D4D398fb636302fccd67C7e;
    address private constant PROXY_FACTORY = 0x14F2982D601c9458F93bd70B218933A6f8165e7b;
    address private constant FALLBACK_HANDLER = 0x3EfCBb83A4A7AfcB4F68D501E2c2203a38be77f4;
    /// @dev Of the creation code of SafeProxy, with `SINGLETON` as its argument.
    bytes32 private constant PROXY_CODE_HASH = 0xc00f8ed2d8e1bacf9a81836a956d9be01fbb50416bce76c09d18859e6bb6d223;

    bytes32 private constant CALL_TYPEHASH = keccak256("Call(address to,uint256 value,bytes data)");
    bytes32 private constant ORDER_TYPEHASH = keccak256(
        "Order(address account,Call[] calls,uint256 nonce,uint256 deadline)Call(address to,uint256 value,bytes data)"
    );

    uint256 private constant MAX_PEOPLE = 7;
    uint32 private constant MIN_DELAY = 2 days;
    uint32 private constant MAX_DELAY = 90 days;

    mapping(address account => PasskeyAccount) private _accounts;

    constructor() EIP712("Nexus Passkey Accounts", "1") {}

    /// @inheritdoc IPasskeyAccounts
    /// @dev INV-KEY-1, INV-KEY-2.
    function execute(Order calldata order, Passkey calldata key, bytes calldata signature) external {
        PasskeyAccount storage state = _accounts[order.account];
        if (block.timestamp > order.deadline) revert Passkeys_Expired(order.deadline);
        if (order.nonce != state.nonce) revert Passkeys_WrongNonce(order.nonce, state.nonce);
        bytes32 digest = _digestOf(order);
        (bool isReadable, WebAuthn.WebAuthnAuth calldata auth) = WebAuthn.tryDecodeAuth(signature);
        if (!isReadable || !WebAuthn.verify(abi.encodePacked(digest), auth, key.x, key.y))
            revert Passkeys_BadSignature();

        ++state.nonce;
        bytes32 keyHash = keccak256(abi.encode(key));
        if (keyHash != state.keyHash) _setKey(order.account, state, keyHash);
        emit OrderExecuted(order.account, order.nonce, digest);

        for (uint256 i; i < order.calls.length; ++i) _call(order.account, order.calls[i]);
    }

    /// @inheritdoc IPasskeyAccounts
    function trust(address[] calldata people, uint8 threshold, uint32 delaySeconds) external {
        PasskeyAccount storage state = _ownState();
        uint256 count = people.length;
        if (count > MAX_PEOPLE) revert Passkeys_TooManyPeople(count, MAX_PEOPLE);
        // With a majority, at most one new passkey has enough support at a time.
        if (threshold > count || (count != 0 && threshold <= count / 2)) revert Passkeys_BadThreshold(threshold, count);
        if (delaySeconds < MIN_DELAY || delaySeconds > MAX_DELAY)
            revert Passkeys_BadDelay(delaySeconds, MIN_DELAY, MAX_DELAY);

        _endRecovery(msg.sender, state);
        delete state.trusted;
        for (uint256 i; i < count; ++i) {
            address person = people[i];
            if (person == msg.sender || person <= (i == 0 ? address(0) : people[i - 1]))
                revert Passkeys_BadPerson(person);
            state.trusted.push().person = person;
        }
        state.threshold = threshold;
        state.delaySeconds = delaySeconds;
        emit PeopleTrusted(msg.sender, people, threshold, delaySeconds);
    }

    /// @inheritdoc IPasskeyAccounts
    /// @dev INV-KEY-3.
    function support(address account, bytes32 keyHash) external {
        PasskeyAccount storage state = _accounts[account];
        _callerAmong(account, state.trusted).keyHash = keyHash;
        emit KeySupported(account, msg.sender, keyHash);

        if (_hasEnoughSupport(state, state.newKeyHash)) return;
        _endRecovery(account, state);
        if (!_hasEnoughSupport(state, keyHash)) return;
        state.newKeyHash = keyHash;
        state.readyAt = uint40(block.timestamp) + state.delaySeconds;
        emit RecoveryStarted(account, keyHash, state.readyAt);
    }

    /// @inheritdoc IPasskeyAccounts
    function stopRecovery() external {
        _voidSupport(msg.sender, _ownState());
    }

    /// @inheritdoc IPasskeyAccounts
    function accountOf(address account) external view returns (PasskeyAccount memory) {
        return _accounts[account];
    }

    /// @inheritdoc IPasskeyAccounts
    function addressOf(bytes32 keyHash) public view returns (address) {
        bytes32 salt = keccak256(abi.encodePacked(keccak256(_setup()), keyHash));
        return Create2.computeAddress(salt, PROXY_CODE_HASH, PROXY_FACTORY);
    }

    /// @dev INV-KEY-3, INV-KEY-4. The key has just signed, so an account never gets a key that nobody has.
    function _setKey(address account, PasskeyAccount storage state, bytes32 keyHash) private {
        bool isFirst = state.keyHash == 0;
        if (isFirst ? account != addressOf(keyHash) : keyHash != state.newKeyHash)
            revert Passkeys_WrongKey(account, keyHash);
        if (block.timestamp < state.readyAt) revert Passkeys_RecoveryNotReady(state.readyAt);
        state.keyHash = keyHash;
        emit KeySet(account, keyHash);
        if (!isFirst)
            _voidSupport(account, state);
            // Anyone may have created the Safe already. Its address proves that it was set up in the same way.
        else if (account.code.length == 0)
            ISafeProxyFactory(PROXY_FACTORY).createProxyWithNonce(SINGLETON, _setup(), uint256(keyHash));
    }

    /// @dev A Safe takes the signature (owner, 0, 1) from that owner itself. Without a gas price and a gas limit, it refunds nobody and
    /// reverts if the call does.
    function _call(address account, Call calldata call) private {
        bytes memory byOwner = abi.encodePacked(uint256(uint160(address(this))), uint256(0), uint8(1));
        bytes memory data = call.data; // takes one place of the stack instead of two
        ISafeAccount(account).execTransaction(call.to, call.value, data, 0, 0, 0, 0, address(0), address(0), byOwner);
    }

    function _voidSupport(address account, PasskeyAccount storage state) private {
        for (uint256 i; i < state.trusted.length; ++i) delete state.trusted[i].keyHash;
        _endRecovery(account, state);
    }

    function _endRecovery(address account, PasskeyAccount storage state) private {
        if (state.newKeyHash == 0) return;
        delete state.newKeyHash;
        delete state.readyAt;
        emit RecoveryEnded(account);
    }

    function _hasEnoughSupport(PasskeyAccount storage state, bytes32 keyHash) private view returns (bool) {
        if (keyHash == 0 || keyHash == state.keyHash) return false;
        uint256 count;
        for (uint256 i; i < state.trusted.length; ++i) if (state.trusted[i].keyHash == keyHash) ++count;
        return count >= state.threshold;
    }

    function _callerAmong(
        address account,
        TrustedPerson[] storage people
    ) private view returns (TrustedPerson storage) {
        for (uint256 i; i < people.length; ++i) if (people[i].person == msg.sender) return people[i];
        revert Passkeys_NotTrusted(account, msg.sender);
    }

    function _ownState() private view returns (PasskeyAccount storage state) {
        state = _accounts[msg.sender];
        if (state.keyHash == 0) revert Passkeys_NoAccount(msg.sender);
    }

    function _setup() private view returns (bytes memory) {
        address[] memory owners = new address[](1);
        owners[0] = address(this);
        return
            abi.encodeCall(
                ISafeAccount.setup,
                (owners, 1, address(0), "", FALLBACK_HANDLER, address(0), 0, address(0))
            );
    }

    function _digestOf(Order calldata order) private view returns (bytes32) {
        bytes32[] memory hashes = new bytes32[](order.calls.length);
        for (uint256 i; i < hashes.length; ++i) {
            Call calldata call = order.calls[i];
            hashes[i] = keccak256(abi.encode(CALL_TYPEHASH, call.to, call.value, keccak256(call.data)));
        }
        bytes32 calls = keccak256(abi.encodePacked(hashes));
        return
            _hashTypedDataV4(keccak256(abi.encode(ORDER_TYPEHASH, order.account, calls, order.nonce, order.deadline)));
    }
}
