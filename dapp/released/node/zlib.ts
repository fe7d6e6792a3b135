export * from '@nexus/lib/browser/zlib'
