export * from '@nexus/lib/browser/buffer'
