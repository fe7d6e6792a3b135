import { type Address, concat, type Hex, keccak256, pad, parseAbi, stringToHex, zeroHash } from 'viem'

// Apart from safe.ts, which deploys, so that a browser can load it.

/** The functions of a Safe 1.5 that are used here. */
export const safeAbi = parseAbi([
  'function setup(address[] owners, uint256 threshold, address to, bytes data, address fallbackHandler, address paymentToken, uint256 payment, address paymentReceiver)',
  'function enableModule(address module)',
  'function setGuard(address guard)',
  'function setModuleGuard(address guard)',
  'function changeThreshold(uint256 threshold)',
  'function addOwnerWithThreshold(address owner, uint256 threshold)',
  'function removeOwner(address previous, address owner, uint256 threshold)',
  'function swapOwner(address previous, address owner, address newOwner)',
  'function disableModule(address previous, address module)',
  'function setFallbackHandler(address handler)',
  'function nonce() view returns (uint256)',
  'function getThreshold() view returns (uint256)',
  'function getOwners() view returns (address[])',
  'function isModuleEnabled(address module) view returns (bool)',
  'function getStorageAt(uint256 offset, uint256 length) view returns (bytes)',
  'function getModulesPaginated(address start, uint256 pageSize) view returns (address[] modules, address next)',
  'function getTransactionHash(address to, uint256 value, bytes data, uint8 operation, uint256 safeTxGas, uint256 baseGas, uint256 gasPrice, address gasToken, address refundReceiver, uint256 nonce) view returns (bytes32)',
  'function execTransaction(address to, uint256 value, bytes data, uint8 operation, uint256 safeTxGas, uint256 baseGas, uint256 gasPrice, address gasToken, address refundReceiver, bytes signatures) payable returns (bool success)',
])

export const approvalsAbi = parseAbi([
  'function approveHash(bytes32 hash)',
  'function approvedHashes(address owner, bytes32 hash) view returns (uint256)',
])

/** Stands for the signature of an owner that sends the transaction, or has approved its hash. */
export const approvalOf = (owner: Address): Hex => concat([pad(owner), zeroHash, '0x01'])

export const multiSendAbi = parseAbi(['function multiSend(bytes transactions) payable'])

/** Where a Safe keeps its guards. */
export const guardSlots = {
  guard: BigInt(keccak256(stringToHex('guard_manager.guard.address'))),
  moduleGuard: BigInt(keccak256(stringToHex('module_manager.module_guard.address'))),
} as const
