/** Spells the actions that notices name, as their reader types them. */
import type { CommandLines } from '@nexus/governance/command-lines'

export const commandLines: CommandLines = {
  showDecision: id => `nexus nvm show --decision ${id}`,
  voteYes: (id, seat) => `nexus nvm vote --decision ${id} --seat ${seat ?? 'N'} --choice yes --reason TEXT`,
  executeDecision: id => `nexus nvm execute --decision ${id}`,
  keepSeat: seat => `nexus nvm still-here --seat ${seat}`,
  overrule: (aepId, seat) => `nexus nvm open --seat ${seat ?? 'N'} --overrule ${aepId} --reason TEXT`,
  overruleAll: '--all',
  consentToRecovery: id => `nexus rail recover consent --rail ${id} --reason "…" --out calls.json`,
  stayInQuorum: id => `nexus rail recover present --rail ${id}`,
}
