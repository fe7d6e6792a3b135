export { readHistoryFile as historyIn } from '@nexus/cover/backtest/node/history-files'
export type { History, Study } from './backtest.ts'
