shop.jobs: false
