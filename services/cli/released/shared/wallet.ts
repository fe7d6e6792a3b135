export { createWallet as commandWallet } from '@nexus/cover/onchain/send-calls'
