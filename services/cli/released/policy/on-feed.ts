export * from '@nexus/cover/legacy/on-feed'
