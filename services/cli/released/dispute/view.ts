export * from '@nexus/governance/disputes/view'
